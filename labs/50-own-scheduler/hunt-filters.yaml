# What the hunts with taints share.
extends: hunt-base.yaml
definitions: |
  def closed($effect): {key: "closed", effect: $effect};
rules:
  - text: {en: No pod goes to a node with a NoSchedule or NoExecute taint, zh: 没有 Pod 落在带 NoSchedule 或 NoExecute 污点的节点上}
    facts:
      node: '[just_bound.spec.nodeName as $name | .nodes[] | select(.metadata.name == $name and is_closed) | $name][0]'
    holds: $node == null
    finding: {en: 'a pod is bound to {node}, which has such a taint', zh: '有 Pod 被绑定到了带这种污点的 {node}'}
