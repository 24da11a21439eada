# Does the Deployment follow its Website, while the work of others stays?
extends: hunt-base.yaml
rules:
  - text: {en: The Deployment has the replicas and the image of its Website in the end, zh: 最终 Deployment 的副本数和镜像与其 Website 一致}
    when: in the end
    facts:
      wrong: >-
        [live as $site | {name: $site.metadata.name, wanted: "\($site.spec.replicas) × \($site.spec.image)",
        found: (own("deployments"; $site).spec | "\(.replicas) × \(.template.spec.containers[0].image)")} | select(.wanted != .found)][0]
      name: $wrong.name
      wanted: $wrong.wanted
      found: $wrong.found
    holds: $wrong == null
    finding: {en: 'the Website {name} wants {wanted}, and its Deployment has {found}', zh: 'Website {name} 期望 {wanted}，而它的 Deployment 是 {found}'}
  - text: {en: What others have added to the Deployment stays, zh: 别人加到 Deployment 上的内容保持不变}
    holds: >-
      (has_used("add") | not) or any(.deployments | named("blog"); .metadata.labels.team == "web" and .metadata.annotations.team == "web"
      and .spec.minReadySeconds == 5 and .spec.template.metadata.annotations.team == "web"
      and (.spec.template.spec.containers | .[0].env != null and [.[1:][].image] == ["busybox"]))
    finding: {en: 'a label, an annotation, minReadySeconds, the variable or the second container has changed', zh: 标签、注解、minReadySeconds、环境变量或第二个容器被改动了}
  - text: {en: An object that the Website does not own stays as it is, zh: 不属于 Website 的对象保持原样}
    facts:
      kinds: '[.previous | .deployments[], .services[] | select(is_stranger)] - .deployments - .services | map(.kind) | join(", ")'
    holds: $kinds == ""
    finding: {en: 'the {kinds} blog has been changed or deleted', zh: '{kinds} blog 被修改或删除了'}
  - text: {en: No writes at rest, zh: 静止时不写入}
    quietAfter: 'live | change({metadata: {annotations: {note: "hello"}}})'
variations:
  - text: {en: 'changes', zh: '修改'}
    cases:
      - interventions:
          - name: scale
            text: {en: 'Somebody sets the replicas of the Website blog to 3', zh: '有人把 Website blog 的副本数改为 3'}
            writes: 'blog | change({spec: {replicas: 3}})'
          - name: stop
            text: {en: 'Somebody sets the replicas of the Website blog to 0', zh: '有人把 Website blog 的副本数改为 0'}
            writes: 'blog | change({spec: {replicas: 0}})'
      - interventions:
          - name: image
            text: {en: 'Somebody sets the image of the Website blog to nginx', zh: '有人把 Website blog 的镜像改为 nginx'}
            writes: 'blog | change({spec: {image: "nginx"}})'
      - interventions:
          - name: scale-by-hand
            text: {en: 'Somebody scales the Deployment blog to 5', zh: '有人把 Deployment blog 扩到 5 个副本'}
            writes: 'own("deployments"; blog) | change({spec: {replicas: 5}})'
          - name: image-by-hand
            text: {en: 'Somebody sets the image of the Deployment blog to redis', zh: '有人把 Deployment blog 的镜像改为 redis'}
            writes: 'own("deployments"; blog) | {update: (.spec.template.spec.containers[0].image = "redis")}'
      - interventions:
          - name: add
            text: {en: 'Somebody gives the Deployment blog a label, annotations, minReadySeconds, a variable and a second container', zh: '有人给 Deployment blog 加了标签、注解、minReadySeconds、一个环境变量和第二个容器'}
            writes: 'own("deployments"; blog) | {update: ((.metadata.labels, .metadata.annotations, .spec.template.metadata.annotations).team = "web" | .spec.minReadySeconds = 5 | .spec.template.spec.containers |= [.[0] + {env: [{name: "MODE", value: "fast"}]}, {name: "logs", image: "busybox"}])}'
          - name: image
            text: {en: 'Somebody sets the image of the Website blog to nginx', zh: '有人把 Website blog 的镜像改为 nginx'}
            writes: 'blog | change({spec: {image: "nginx"}})'
  - text: {en: 'owners', zh: '属主'}
    cases:
      - text: {en: 'A Deployment blog without an owner exists already', zh: '已经有一个没有属主的 Deployment blog'}
        start: 'strange_deployment(null)'
      - text: {en: 'The Deployment blog belongs to an earlier Website of the same name', zh: 'Deployment blog 属于先前一个同名的 Website'}
        start: 'strange_deployment(earlier)'
      - text: {en: 'A Service blog without an owner exists already', zh: '已经有一个没有属主的 Service blog'}
        start: '{create: {kind: "Service", metadata: stranger(null), spec: {selector: {app: "db"}, ports: [{port: 6379}]}}}'
refusals: 1
lostRequests: 1
combinations: 8
orders: 300
