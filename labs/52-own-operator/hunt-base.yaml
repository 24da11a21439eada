# What all hunts of this lab share.
actors: [website]
resources: [websites, deployments, services, configmaps]
kinds:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: websites.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {plural: websites, singular: website, kind: Website}
      versions:
      - name: v1
        served: true
        storage: true
        subresources: {status: {}}
        schema:
          openAPIV3Schema:
            type: object
            required: [spec]
            properties:
              spec:
                type: object
                required: [host, image]
                properties:
                  host: {type: string}
                  image: {type: string}
                  replicas: {type: integer, minimum: 0, default: 1}
              status:
                type: object
                properties:
                  readyReplicas: {type: integer}
                  observedGeneration: {type: integer}
definitions: |
  def change($fields): {patch: ({kind, metadata: {name: .metadata.name}} * $fields)};
  def website($name): {create: {kind: "Website", metadata: {name: $name}, spec: {host: "\($name).example.com", image: "httpd", replicas: 2}}};
  def named($name): .[] | select(.metadata.name == $name);
  def blog: .websites | named("blog");
  def dns: .configmaps | named("dns");
  def live: .websites[] | select(.metadata.deletionTimestamp == null);
  def is_stranger: .metadata.labels.team == "others";
  def own($kind; $site): .[$kind] | named($site.metadata.name) | select(is_stranger | not);
  def stranger($owners): {name: "blog", labels: {team: "others"}, ownerReferences: $owners};
  def strange_deployment($owners): {create: {kind: "Deployment", metadata: stranger($owners), spec: {replicas: 3,
    selector: {matchLabels: {app: "db"}}, template: {metadata: {labels: {app: "db"}}, spec: {containers: [{name: "main", image: "redis"}]}}}}};
  def earlier: [{apiVersion: "example.com/v1", kind: "Website", name: "blog", uid: "earlier", controller: true}];
  def has_used(name): any(.used[]; IN(name));
start:
  - '{create: {kind: "ConfigMap", metadata: {name: "dns"}, data: {mail: "mail.example.com"}}}, website("blog")'
text:
  - {en: The Website blog wants 2 replicas of httpd, zh: Website blog 期望 2 个 httpd 副本}
notVaried:
  - {en: a Website's name that is used again, zh: 重复使用的 Website 名称}
rules:
  - text: {en: Each Website has a Deployment and a Service of its name in the end, zh: 最终每个 Website 都有同名的 Deployment 和 Service}
    when: in the end
    facts:
      missing: >-
        [(live | .metadata.name) as $name | ("deployments", "services") as $kind
        | select(any(.[$kind] | named($name); true) | not) | "\($kind[:-1])/\($name)"] | join(", ")
    holds: $missing == ""
    finding: {en: '{missing} does not exist', zh: '{missing} 不存在'}
variations:
  - text: {en: 'Websites', zh: 'Website'}
    cases:
      - text: {en: 'The Website shop wants 1 replica of nginx', zh: 'Website shop 期望 1 个 nginx 副本'}
        start: 'website("shop") | .create.spec += {image: "nginx", replicas: 1}'
      - text: {en: 'Instead, blog wants 0 replicas', zh: '但 blog 期望 0 个副本'}
        start: 'blog | change({spec: {replicas: 0}})'
