# Does the controller tell its own pods from all others?
extends: hunt-base.yaml
rules:
  - text: {en: Each new pod names its ReplicaSet as its controller, zh: 每个新 Pod 都把它的 ReplicaSet 记为 controller}
    facts:
      names: >-
        [.replicasets[] | {apiVersion, kind, name: .metadata.name, uid: .metadata.uid, controller: true}] as $owners
        | [.pods[] | select((is_other or any(.metadata.ownerReferences[]?; {apiVersion, kind, name, uid, controller} | IN($owners[]))) | not)
        | .metadata.name] | join(", ")
    holds: $names == ""
    finding:
      en: '{names} has no owner reference with the apiVersion, kind, name and uid of its ReplicaSet, and controller: true'
      zh: '{names} 没有写明其 ReplicaSet 的 apiVersion、kind、name、uid 以及 controller: true 的属主引用'
  - text: {en: The pods of others stay, zh: 别人的 Pod 不受影响}
    holds: >-
      web as $set | any(.pods[]; is_other)
      or (any(.previous.pods[]; is_other and (is_owned_by($set) | not)) | not)
    finding: {en: the pod other is gone, zh: Pod other 不见了}
variations:
  - text: {en: owners, zh: 属主}
    cases:
      - text: {en: The ReplicaSet twin uses the same labels, zh: ReplicaSet twin 使用相同的标签}
        start: replicaset("twin"; 1)
      - text: {en: The pod other has other labels and no owner, zh: Pod other 的标签不同，也没有属主}
        start: 'other_pod({app: "db"}; null)'
      - text: {en: The pod other has web's labels and no owner, zh: Pod other 带有 web 的标签，但没有属主}
        start: 'other_pod({app: "web", tier: "front"}; null)'
      - text: {en: The pod other belongs to an earlier ReplicaSet that was also called web, zh: Pod other 属于先前一个同样名为 web 的 ReplicaSet}
        start: 'other_pod({app: "web", tier: "front"}; [owner("ReplicaSet"; "earlier")])'
      - text: {en: The pod other has web's labels and belongs to a StatefulSet, zh: Pod other 带有 web 的标签，但属于一个 StatefulSet}
        start: 'other_pod({app: "web", tier: "front"}; [owner("StatefulSet"; "another")])'
        interventions:
          - {name: scale-down, text: {en: Somebody scales web to 0, zh: 有人把 web 的副本数改为 0}, writes: scale(0)}
      - interventions:
          - name: second-owner
            text: {en: A pod of web gets a second owner reference in front of the first, zh: web 的一个 Pod 在原有属主引用之前又多了一个属主引用}
            writes: >-
              active[:1][] | change({metadata: {ownerReferences:
              ([{apiVersion: "v1", kind: "ConfigMap", name: "notes", uid: "notes"}] + .metadata.ownerReferences)}})
combinations: 15
orders: 150
