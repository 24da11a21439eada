# Does the controller survive conflicts and faults, and rest afterwards?
extends: hunt-readiness.yaml
rules:
  - text: {en: 'Never two slices for one Service, unless an answer was lost', zh: 一个 Service 从不会有两个 slice，除非有响应丢失}
    facts:
      slices: slices_of(web) | length
    holds: $slices <= 1 or any(.used[]; . == "lose")
    finding: {en: 'web has {slices} slices', zh: 'web 有 {slices} 个 slice'}
  - text: {en: No writes at rest, zh: 静止时不写入}
    quietAfter: 'web, .pods[] | change({metadata: {annotations: {note: "hello"}}})'
crashes: 1
refusals: 1
lostAnswers: 1
lostRequests: 1
expiredWatches: 1
combinations: 8
orders: 1000
