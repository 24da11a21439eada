# Does each pod get a node?
extends: hunt-base.yaml
start: ['pod("a"; [null])']
text: [{en: The pod a waits, zh: Pod a 在等待}]
variations:
  - text: {en: pods, zh: Pod}
    cases:
      - {text: {en: The pod b also waits, zh: Pod b 也在等待}, start: 'pod("b"; [null])'}
      - interventions:
          - {name: create, text: {en: Somebody creates the pod b, zh: 有人创建了 Pod b}, writes: 'pod("b"; [null])'}
          - {name: delete, text: {en: Somebody deletes the pod a, zh: 有人删除了 Pod a}, writes: 'named("a") | {delete: .}'}
  - text: {en: nodes, zh: 节点}
    cases:
      - {text: {en: node-a does not exist, zh: node-a 不存在}, start: '{delete: .nodes[0]}'}
orders: 40
