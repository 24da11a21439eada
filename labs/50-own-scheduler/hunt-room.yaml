# node-b is full. Does the pod go to node-a exactly if it fits there?
extends: hunt-filters.yaml
definitions: |
  def old($cpus; $more): pod("old"; $cpus; on("node-a") * $more);
  def phase($phase): named("old") | {status: (.status.phase = $phase)};
  def new($cpus; $more): (named("new") | {delete: .}), pod("new"; $cpus; $more);
  def init($cpu): {spec: {initContainers: [containers([$cpu])[] | .name = "init"]}};
start:
  - pod("big"; ["2"]; on("node-b")), pod("new"; ["1"])
text:
  - {en: 'node-b is full, and the pod new requests 1 CPU', zh: node-b 已满，Pod new 请求 1 个 CPU}
rules:
  - text: {en: 'No node gets more than it has room for', zh: 节点上的 Pod 不超过它的容量}
    facts:
      node: overfull.node
      used: overfull.used
      capacity: overfull.capacity
    holds: $node == null
    finding: {en: 'the pods on {node} request {used}m, and it has {capacity}m', zh: '{node} 上的 Pod 请求了 {used}m，而它只有 {capacity}m'}
variations:
  - text: {en: 'what uses a node', zh: '占用节点的 Pod'}
    cases:
      - text: {en: 'The pod old on node-a requests 1 CPU', zh: 'node-a 上的 Pod old 请求 1 个 CPU'}
        start: 'old(["1"]; {})'
      - text: {en: 'The pod old on node-a requests 1001m', zh: 'node-a 上的 Pod old 请求 1001m'}
        start: 'old(["1001m"]; {})'
        interventions:
          - name: delete
            text: {en: 'Somebody deletes the pod old', zh: '有人删除了 Pod old'}
            writes: 'named("old") | {delete: .}'
      - text: {en: 'The running pod old on node-a requests 1500m', zh: 'node-a 上正在运行的 Pod old 请求 1500m'}
        start: ['old(["1500m"]; {})', 'phase("Running")']
        interventions:
          - name: finish
            text: {en: 'The pod old gets the phase Succeeded', zh: 'Pod old 进入 Succeeded 阶段'}
            writes: 'phase("Succeeded")'
      - text: {en: 'The pod old on node-a requests 1500m, and has the phase Failed', zh: 'node-a 上的 Pod old 请求 1500m，且处于 Failed 阶段'}
        start: ['old(["1500m"]; {})', 'phase("Failed")']
      - text: {en: 'The pod old on node-a requests 1500m, and is Terminating', zh: 'node-a 上的 Pod old 请求 1500m，且处于 Terminating 状态'}
        start: ['old(["1500m"]; {metadata: {finalizers: ["example.com/slow"]}})', 'named("old") | {delete: .}']
      - text: {en: 'Two pods on node-a request 600m each', zh: 'node-a 上的两个 Pod 各请求 600m'}
        start: 'pod("old", "older"; ["600m"]; on("node-a"))'
      - text: {en: 'The pod old on node-a has two containers that request 600m each', zh: 'node-a 上的 Pod old 有两个各请求 600m 的容器'}
        start: 'old(["600m", "600m"]; {})'
      - text: {en: 'The pod old on node-a has an init container that requests 1500m', zh: 'node-a 上的 Pod old 有一个请求 1500m 的 init 容器'}
        start: 'old(["100m"]; init("1500m"))'
      - text: {en: 'The pod old on node-a requests 500m, and has a limit of 2 CPUs', zh: 'node-a 上的 Pod old 请求 500m，上限为 2 个 CPU'}
        start: 'old(["500m"]; {}) | .create.spec.containers[0].resources.limits.cpu = "2"'
      - text: {en: 'Three pods on node-a request nothing', zh: 'node-a 上的三个 Pod 都没有请求'}
        start: 'pod("old", "older", "oldest"; [null]; on("node-a"))'
      - text: {en: 'A pod of kube-system on node-a requests 1500m', zh: 'node-a 上一个 kube-system 的 Pod 请求 1500m'}
        start: 'old(["1500m"]; {metadata: {namespace: "kube-system"}})'
      - text: {en: 'The pod old requests 2 CPUs, and waits for another scheduler', zh: 'Pod old 请求 2 个 CPU，正在等待另一个调度器'}
        start: 'pod("old"; ["2"]; {spec: {schedulerName: "another"}})'
  - text: {en: 'requests', zh: '请求'}
    cases:
      - text: {en: 'Instead, new requests 2 CPUs', zh: '但 new 请求的是 2 个 CPU'}
        start: 'new(["2"]; {})'
      - text: {en: 'Instead, new requests 2100m', zh: '但 new 请求的是 2100m'}
        start: 'new(["2100m"]; {})'
      - text: {en: 'Instead, new has two containers that request 1200m each', zh: '但 new 有两个各请求 1200m 的容器'}
        start: 'new(["1200m", "1200m"]; {})'
      - text: {en: 'new also has an init container that requests 1500m', zh: 'new 还有一个请求 1500m 的 init 容器'}
        start: 'new(["1"]; init("1500m"))'
      - text: {en: 'Instead, new requests nothing, and node-a is tainted', zh: '但 new 没有请求，且 node-a 带有污点'}
        start: 'new([null]; {}), taint("node-a"; [closed("NoSchedule")])'
  - text: {en: 'nodes', zh: '节点'}
    cases:
      - text: {en: 'Instead, node-a has only 900m', zh: '但 node-a 只有 900m'}
        start: '.nodes[0] | {status: (.status.allocatable.cpu = "900m")}'
      - text: {en: 'node-a is tainted', zh: 'node-a 带有污点'}
        start: 'taint("node-a"; [closed("NoSchedule")])'
        interventions:
          - name: free
            text: {en: 'Somebody deletes the pod that fills node-b', zh: '有人删除了占满 node-b 的 Pod'}
            writes: 'named("big") | {delete: .}'
combinations: 20
orders: 150
