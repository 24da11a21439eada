# What the hunts with several waiting pods share.
extends: hunt-filters.yaml
definitions: |
  def instead($names; $cpu): {delete: (.pods[] | select(.spec.nodeName == null))}, pod($names[]; [$cpu]);
start:
  - pod("a", "b", "c"; ["1500m"])
text:
  - {en: 'The pods a, b and c wait, and request 1500m each', zh: Pod a、b、c 在等待，各请求 1500m}
variations:
  - text: {en: 'requests', zh: '请求'}
    cases:
      - text: {en: 'Instead, four pods request 1 CPU each', zh: '但这里是四个各请求 1 个 CPU 的 Pod'}
        start: 'instead(["a", "b", "c", "d"]; "1")'
      - text: {en: 'Instead, three pods request 700m each, and node-b is tainted', zh: '但这里是三个各请求 700m 的 Pod，且 node-b 带有污点'}
        start: 'instead(["a", "b", "c"]; "700m"), taint("node-b"; [closed("NoSchedule")])'
      - text: {en: 'The pod a-huge, which requests 3 CPUs, waits too', zh: '请求 3 个 CPU 的 Pod a-huge 也在等待'}
        start: 'pod("a-huge"; ["3"])'
  - text: {en: 'pods that come and go', zh: '来来去去的 Pod'}
    cases:
      - interventions:
          - name: delete
            text: {en: 'Somebody deletes the pod a', zh: '有人删除了 Pod a'}
            writes: 'named("a") | {delete: .}'
      - interventions:
          - name: finish
            text: {en: 'A bound pod gets the phase Succeeded', zh: '一个已绑定的 Pod 进入 Succeeded 阶段'}
            writes: '[.pods[] | select(.spec.nodeName)][:1][] | {status: (.status.phase = "Succeeded")}'
      - interventions:
          - name: create
            text: {en: 'Somebody creates the pod late, which requests 500m', zh: '有人创建了请求 500m 的 Pod late'}
            writes: 'pod("late"; ["500m"])'
      - interventions:
          - name: label
            text: {en: 'Somebody adds a label to the pod a', zh: '有人给 Pod a 加了一个标签'}
            writes: 'named("a") | change({metadata: {labels: {color: "blue"}}})'
      - interventions:
          - name: replace
            text: {en: 'Somebody deletes the pod a, and creates a new pod a that requests 3 CPUs', zh: '有人删除了 Pod a，又创建了一个请求 3 个 CPU 的同名 Pod'}
            writes: 'named("a") | {delete: .}, pod("a"; ["3"])'
crashes: 1
refusals: 1
lostAnswers: 1
lostRequests: 1
expiredWatches: 1
combinations: 8
orders: 1000
