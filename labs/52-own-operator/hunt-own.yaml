# Does each Website get a Deployment and a Service that it owns?
extends: hunt-base.yaml
rules:
  - text: {en: Each new object has its Website's name and names it as its controller, zh: 每个新对象都与其 Website 同名，并把它记为 controller}
    facts:
      names: >-
        [.websites[] | {apiVersion, kind, name: .metadata.name, uid: .metadata.uid, controller: true}] as $owners
        | [.deployments[], .services[] | .metadata.name as $name
        | select(any(.metadata.ownerReferences[]? | {apiVersion, kind, name, uid, controller}; IN($owners[]) and .name == $name) | not)
        | "\(.kind) \($name)"] | join(", ")
    holds: $names == ""
    finding:
      en: '{names} has no owner reference with the apiVersion, kind, name and uid of a Website of that name, and controller: true'
      zh: '{names} 没有写明同名 Website 的 apiVersion、kind、name、uid 以及 controller: true 的属主引用'
  - text: {en: Each Service selects exactly the pods of its Deployment in the end, zh: 最终每个 Service 恰好选中其 Deployment 的 Pod}
    when: in the end
    facts:
      name: >-
        [live as $site | own("deployments"; $site).spec as $spec | own("services"; $site).spec.selector as $selector
        | [.deployments[].spec | select(.template.metadata.labels | . + $selector == .)] as $selected
        | select($selector == null or $selected != [$spec])
        | $site.metadata.name][0]
    holds: $name == null
    finding: {en: 'the selector of the Service {name} does not', zh: 'Service {name} 的选择器并非如此'}
variations:
  - text: {en: 'deletions', zh: '删除'}
    cases:
      - interventions:
          - name: delete-deployment
            text: {en: 'Somebody deletes the Deployment blog', zh: '有人删除了 Deployment blog'}
            writes: '.deployments | named("blog") | {delete: .}'
      - interventions:
          - name: delete-service
            text: {en: 'Somebody deletes the Service blog', zh: '有人删除了 Service blog'}
            writes: '.services | named("blog") | {delete: .}'
crashes: 1
refusals: 1
lostAnswers: 1
lostRequests: 1
combinations: 4
orders: 300
