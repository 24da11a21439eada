# What all hunts of this lab share.
actors: [replicaset]
resources: [replicasets, pods]
definitions: |
  # Without a token, the pods are half as large, and a hunt is faster.
  def template($labels): {metadata: {labels: $labels}, spec: {automountServiceAccountToken: false, containers: [{name: "main", image: "httpd"}]}};
  def replicaset($name; $replicas): {create: {kind: "ReplicaSet", metadata: {name: $name},
    spec: {replicas: $replicas, selector: {matchLabels: {app: "web"}}, template: template({app: "web", tier: "front"})}}};
  def change($fields): {patch: ({kind, metadata: {name: .metadata.name}} * $fields)};
  def web: .replicasets[] | select(.metadata.name == "web");
  def scale($replicas): web | change({spec: {replicas: $replicas}});
  def is_active: .metadata.deletionTimestamp == null and (.status.phase | IN("Succeeded", "Failed") | not);
  def is_other: .metadata.name | startswith("other");
  def is_owned_by($set): any(.metadata.ownerReferences[]?; .uid == $set.metadata.uid);
  # Before the step about owners, a program's pods have no owner.
  def pods_of($set): [.pods[] | select(is_owned_by($set) or (.metadata.ownerReferences == null and (is_other | not)))];
  def active_of($set): pods_of($set) | map(select(is_active));
  # Generated names differ in a replay, so the changes below choose a pod by its version.
  def active: active_of(web) | sort_by(.metadata.resourceVersion | tonumber);
  def other_pod($labels; $owners): {create: (template($labels) * {kind: "Pod", metadata: {name: "other", ownerReferences: $owners}})};
  def owner($kind; $uid): {apiVersion: "apps/v1", kind: $kind, name: "web", uid: $uid, controller: true};
  def has_used(name): any(.used[]; IN(name));
start: replicaset("web"; 2)
text: {en: 'The ReplicaSet web starts without pods, and usually wants 2', zh: ReplicaSet web 一开始没有 Pod，通常期望 2 个}
notVaried:
  - {en: adoption, zh: 收养 Pod}
  - {en: which surplus pod goes, zh: 删除哪一个多余的 Pod}
rules:
  - text: {en: Each pod is made from the template, zh: 每个 Pod 都按模板创建}
    facts:
      names: >-
        [active[] | select((is_other | not) and [.metadata.labels.app, .metadata.labels.tier, .spec.containers[].image] != ["web", "front", "httpd"])
        | .metadata.name] | join(", ")
    holds: $names == ""
    finding: {en: '{names} lacks the labels or the containers of the template', zh: '{names} 缺少模板中的标签或容器'}
  - text: {en: Only surplus pods are deleted, zh: 只删除多余的 Pod}
    facts:
      wanted: web.spec.replicas
      pods: active | length
    # After other changes, an old cache makes even a correct controller see a surplus.
    holds: >-
      $pods >= $wanted or $pods >= (.previous | active | length)
      or any(.used[]; IN("scale-down", "label", "crash", "refuse", "lose", "drop") | not)
    finding: {en: 'web wants {wanted}, and now has only {pods}', zh: 'web 期望 {wanted} 个 Pod，现在只剩 {pods} 个'}
  - text: {en: The right number of active pods in the end, zh: 最终活跃的 Pod 数量正确}
    when: in the end
    facts:
      # A terminating pod with a fixed name may keep its place, because its name is still taken.
      wrong: >-
        [.replicasets[] as $set | (active_of($set) | length) as $pods
        | (pods_of($set) | map(select(.metadata | .deletionTimestamp and (.generateName | not))) | length) as $taken
        | select($pods > $set.spec.replicas or $pods + $taken < $set.spec.replicas)
        | {name: $set.metadata.name, wanted: $set.spec.replicas, pods: $pods}][0]
      name: $wrong.name
      wanted: $wrong.wanted
      pods: $wrong.pods
    holds: $wrong == null
    finding: {en: '{name} wants {wanted} and has {pods}', zh: '{name} 期望 {wanted} 个 Pod，实际有 {pods} 个'}
variations:
  - text: {en: replicas, zh: 副本数}
    cases:
      - {text: {en: Here it wants 0, zh: 这里它期望 0 个}, start: scale(0)}
      - {text: {en: Here it wants 1, zh: 这里它期望 1 个}, start: scale(1)}
      - text: {en: Here it wants 3, zh: 这里它期望 3 个}
        start: scale(3)
        interventions:
          - {name: scale-down, text: {en: Somebody scales web to 1, zh: 有人把 web 的副本数改为 1}, writes: scale(1)}
      - interventions:
          - {name: scale-down, text: {en: Somebody scales web to 0, zh: 有人把 web 的副本数改为 0}, writes: scale(0)}
          - {name: scale-up, text: {en: Somebody scales web to 3, zh: 有人把 web 的副本数改为 3}, writes: scale(3)}
  - text: {en: pods that end, zh: 结束的 Pod}
    cases:
      - interventions:
          - name: delete
            text: {en: Somebody deletes a pod of web, zh: 有人删除了 web 的一个 Pod}
            writes: 'active[:1][] | {delete: .}'
            times: 2
      - interventions:
          - name: terminate
            text: {en: 'Somebody deletes a pod of web, which stays Terminating', zh: 有人删除了 web 的一个 Pod，它停留在 Terminating 状态}
            writes: 'active[:1][] | change({metadata: {finalizers: ["example.com/slow"]}}), {delete: .}'
      - interventions:
          - {name: fail, text: {en: A pod of web gets the phase Failed, zh: web 的一个 Pod 进入 Failed 阶段}, writes: 'active[:1][] | {status: (.status.phase = "Failed")}'}
      - interventions:
          - {name: succeed, text: {en: A pod of web gets the phase Succeeded, zh: web 的一个 Pod 进入 Succeeded 阶段}, writes: 'active[-1:][] | {status: (.status.phase = "Succeeded")}'}
