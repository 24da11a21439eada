# Does the scheduler remember the pods that it has placed?
extends: hunt-crowd.yaml
rules:
  - text: {en: 'No node gets more than it has room for, unless an answer was lost', zh: 节点上的 Pod 不超过它的容量，除非有响应丢失}
    facts:
      node: overfull.node
      used: overfull.used
      capacity: overfull.capacity
    holds: $node == null or any(.used[]; . == "lose")
    finding: {en: 'the pods on {node} request {used}m, and it has {capacity}m', zh: '{node} 上的 Pod 请求了 {used}m，而它只有 {capacity}m'}
