# Does the controller survive a crash, and writes that fail?
extends: hunt-surplus.yaml
rules:
  - text: {en: 'Never more pods than wanted, unless an answer was lost', zh: Pod 数量从不超过期望值，除非有响应丢失}
    facts:
      wanted: web.spec.replicas
      pods: active | length
    holds: has_used("lose") or (is_surplus | not)
    finding: {en: 'web wants {wanted} and has {pods}', zh: 'web 期望 {wanted} 个 Pod，实际有 {pods} 个'}
crashes: 1
refusals: 1
lostAnswers: 1
lostRequests: 1
combinations: 10
orders: 800
