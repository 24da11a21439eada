# Does the controller survive a cache that hears of its pods late?
extends: hunt-surplus.yaml
rules:
  - text: {en: 'Never more pods than wanted', zh: Pod 数量从不超过期望值}
    facts:
      wanted: web.spec.replicas
      pods: active | length
    holds: is_surplus | not
    finding: {en: 'web wants {wanted} and has {pods}', zh: 'web 期望 {wanted} 个 Pod，实际有 {pods} 个'}
variations:
  - text: {en: events that are no new pod of web, zh: 并非 web 新 Pod 的事件}
    cases:
      - interventions:
          - name: other-pod
            text: {en: Somebody creates a pod with web's labels and another owner, zh: 有人创建了一个带有 web 的标签、但属主不同的 Pod}
            writes: 'other_pod({app: "web", tier: "front"}; [owner("ReplicaSet"; "earlier")])'
      - interventions:
          - name: other-pod
            text: {en: 'Somebody creates a pod with the labels of web and no owner', zh: '有人创建了一个带有 web 的标签、但没有属主的 Pod'}
            writes: 'other_pod({app: "web", tier: "front"}; null)'
      - interventions:
          - {name: label-pod, text: {en: Somebody adds a label to a pod of web, zh: 有人给 web 的一个 Pod 加了标签}, writes: 'active[:1][] | change({metadata: {labels: {color: "blue"}}})'}
combinations: 10
orders: 900
