# Safer than Kubernetes: the built-in scheduler fails this hunt.
extends: hunt-crowd.yaml
rules:
  - text: {en: 'No node gets more than it has room for', zh: 节点上的 Pod 不超过它的容量}
    facts:
      node: overfull.node
      used: overfull.used
      capacity: overfull.capacity
    holds: $node == null
    finding: {en: 'the pods on {node} request {used}m, and it has {capacity}m', zh: '{node} 上的 Pod 请求了 {used}m，而它只有 {capacity}m'}
