# Does the Website's status tell the truth, and does the operator rest afterwards?
extends: hunt-base.yaml
definitions: |
  def report($ready): {status: (.status = {replicas: 3, updatedReplicas: 3, readyReplicas: $ready})};
rules:
  - text: {en: The status is true in the end, zh: 最终 status 与事实相符}
    when: in the end
    facts:
      wrong: >-
        [live as $site | {readyReplicas: ([own("deployments"; $site).status.readyReplicas][0] // 0), observedGeneration: $site.metadata.generation}
        | to_entries[] | .name = $site.metadata.name | .found = ($site.status[.key] // 0) | select(.found != .value)][0]
      name: $wrong.name
      field: $wrong.key
      found: $wrong.found
      truth: $wrong.value
    holds: $wrong == null
    finding: {en: 'status.{field} of {name} is {found}, and should be {truth}', zh: '{name} 的 status.{field} 是 {found}，应当是 {truth}'}
  - text: {en: No writes at rest, zh: 静止时不写入}
    quietAfter: 'live | change({metadata: {annotations: {note: "hello"}}})'
variations:
  - text: {en: 'readiness', zh: '就绪状态'}
    cases:
      - interventions:
          - name: ready
            text: {en: 'One of three pods of the Deployment blog becomes ready', zh: 'Deployment blog 的三个 Pod 中有一个就绪了'}
            writes: 'own("deployments"; blog) | report(1)'
          - name: unready
            text: {en: 'No pod of the Deployment blog is ready any more', zh: 'Deployment blog 不再有就绪的 Pod'}
            writes: 'own("deployments"; blog) | report(0)'
      - interventions:
          - name: ready
            text: {en: 'One of three pods of the Deployment blog becomes ready', zh: 'Deployment blog 的三个 Pod 中有一个就绪了'}
            writes: 'own("deployments"; blog) | report(1)'
          - name: delete
            text: {en: 'Somebody deletes the Deployment blog', zh: '有人删除了 Deployment blog'}
            writes: '{delete: own("deployments"; blog)}'
      - text: {en: 'A Deployment blog that the Website does not own has 3 ready pods', zh: '一个不属于该 Website 的 Deployment blog 有 3 个就绪的 Pod'}
        start: ['strange_deployment(earlier)', '.deployments[] | report(3)']
  - text: {en: 'generations', zh: 'generation'}
    cases:
      - interventions:
          - name: host
            text: {en: 'Somebody changes the host of the Website blog', zh: '有人修改了 Website blog 的 host'}
            writes: 'blog | change({spec: {host: "news.example.com"}})'
crashes: 1
refusals: 1
lostRequests: 1
combinations: 6
orders: 300
