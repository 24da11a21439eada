# Does the controller report its pods, and rest afterwards?
extends: hunt-base.yaml
definitions: |
  def is_ready: any(.status.conditions[]?; .type == "Ready" and .status == "True");
  def set_ready($ready): {status: (.status.phase = "Running" | .status.conditions = [
    {type: "Initialized", status: "True"}, {type: "Ready", status: $ready}, {type: "ContainersReady", status: "True"}])};
rules:
  - text: {en: The status is true in the end, zh: 最终 status 与事实相符}
    when: in the end
    facts:
      wrong: >-
        (active | map(select(is_ready)) | length) as $ready | web as $set
        | {replicas: (active | length), readyReplicas: $ready, availableReplicas: $ready, observedGeneration: $set.metadata.generation}
        | to_entries | map(.found = ($set.status[.key] // 0) | select(.found != .value))[0]
      field: $wrong.key
      found: $wrong.found
      truth: $wrong.value
    holds: $wrong == null
    finding: {en: 'status.{field} is {found}, and should be {truth}', zh: 'status.{field} 是 {found}，应当是 {truth}'}
  - text: {en: No writes at rest, zh: 静止时不写入}
    quietAfter: 'web | change({metadata: {annotations: {note: "hello"}}})'
variations:
  - text: {en: readiness, zh: 就绪状态}
    cases:
      - interventions:
          - {name: ready, text: {en: A pod of web becomes ready, zh: web 的一个 Pod 就绪了}, writes: 'active[:1][] | set_ready("True")'}
          - {name: unready, text: {en: The ready pod fails its probe, zh: 就绪的 Pod 探针失败了}, writes: 'active[] | select(is_ready) | set_ready("False")'}
      - interventions:
          - {name: ready, text: {en: All pods of web become ready, zh: web 的所有 Pod 都就绪了}, writes: 'active[] | set_ready("True")'}
          - name: terminate
            text: {en: 'Somebody deletes a ready pod, which stays Terminating', zh: 有人删除了一个就绪的 Pod，它停留在 Terminating 状态}
            writes: '[active[] | select(is_ready)][:1][] | change({metadata: {finalizers: ["example.com/slow"]}}), {delete: .}'
      - text: {en: The pod other is ready and has another owner, zh: Pod other 已就绪，但属主不同}
        start:
          - 'other_pod({app: "web", tier: "front"}; [owner("StatefulSet"; "another")])'
          - .pods[] | set_ready("True")
  - text: {en: generations, zh: generation}
    cases:
      - interventions:
          - name: template
            text: {en: Somebody adds an annotation to web's template, zh: 有人给 web 的模板加了一个注解}
            writes: 'web | change({spec: {template: {metadata: {annotations: {note: "hello"}}}}})'
crashes: 1
refusals: 1
lostRequests: 1
combinations: 10
orders: 300
