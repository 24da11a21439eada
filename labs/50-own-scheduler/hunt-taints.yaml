# Does a pod wait while all nodes are tainted, and take the first node that opens?
extends: hunt-filters.yaml
start:
  - taint("node-a", "node-b"; [closed("NoSchedule")]), pod("a"; [null])
text:
  - {en: 'Both have a NoSchedule taint, and the pod a waits', zh: 两者都带有 NoSchedule 污点，Pod a 在等待}
variations:
  - text: {en: 'taints', zh: '污点'}
    cases:
      - text: {en: 'Instead, node-a has no taint', zh: '但 node-a 没有污点'}
        start: 'taint("node-a"; null)'
      - text: {en: 'Instead, node-a has only a PreferNoSchedule taint', zh: '但 node-a 只有一个 PreferNoSchedule 污点'}
        start: 'taint("node-a"; [closed("PreferNoSchedule")])'
      - text: {en: 'Instead, node-a has a NoExecute taint', zh: '但 node-a 带的是 NoExecute 污点'}
        start: 'taint("node-a"; [closed("NoExecute")])'
      - text: {en: 'node-a also has a PreferNoSchedule taint, which comes first', zh: 'node-a 还有一个排在前面的 PreferNoSchedule 污点'}
        start: 'taint("node-a"; [closed("PreferNoSchedule", "NoSchedule")])'
      - text: {en: 'node-a also has a PreferNoSchedule taint, which comes last', zh: 'node-a 还有一个排在后面的 PreferNoSchedule 污点'}
        start: 'taint("node-a"; [closed("NoSchedule", "PreferNoSchedule")])'
      - text: {en: 'node-a is cordoned', zh: 'node-a 已被封锁'}
        start: '.nodes[0] | change({spec: {unschedulable: true, taints: [{key: "node.kubernetes.io/unschedulable", effect: "NoSchedule"}]}})'
  - text: {en: 'nodes that open', zh: '开放的节点'}
    cases:
      - interventions:
          - name: open
            text: {en: 'Somebody removes the taint of node-b', zh: '有人去掉了 node-b 的污点'}
            writes: 'taint("node-b"; null)'
      - interventions:
          - name: join
            text: {en: 'The node node-c joins without a taint', zh: '没有污点的节点 node-c 加入了集群'}
            writes: 'node("node-c"; "2")'
combinations: 6
orders: 80
