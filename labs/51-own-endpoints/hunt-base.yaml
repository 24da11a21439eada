# What all hunts of this lab share.
actors: [endpointslice]
resources: [services, pods, endpointslices]
definitions: |
  def change($fields): {patch: ({kind, metadata: {name: .metadata.name}} * $fields)};
  def service($name; $selector): {create: {kind: "Service", metadata: {name: $name}, spec: {selector: $selector, ports: [{port: 80}]}}};
  def web: .services[] | select(.metadata.name == "web");
  def named($name): .pods[] | select(.metadata.name == $name);
  def conditions($ready): [{type: "Initialized", status: "True"}, {type: "Ready", status: $ready}, {type: "ContainersReady", status: "True"}];
  def running($ip; $conditions): {status: (.status = {phase: "Running", podIP: $ip, podIPs: [{ip: $ip}], conditions: $conditions})};
  def set_ready($ready): {status: (.status.conditions = conditions($ready))};
  def unstarted($name; $labels): {kind: "Pod", metadata: {name: $name, labels: $labels},
    spec: {nodeName: "node-a", terminationGracePeriodSeconds: 0, automountServiceAccountToken: false, containers: [{name: "main", image: "nginx"}]}};
  def pod($name; $labels; $ip; $conditions): unstarted($name; $labels) | {create: .}, running($ip; $conditions);
  def pod($name; $labels; $ip): pod($name; $labels; $ip; conditions("True"));
  def front: {app: "web", tier: "front"};
  def slices_of($service): [.endpointslices[] | select(.metadata.labels["kubernetes.io/service-name"] == $service.metadata.name)];
  def selected_by($service): [.pods[] | select(.status.podIP and (.metadata.labels // {} | . + $service.spec.selector == .))];
  def is_serving: .metadata.deletionTimestamp == null and any(.status.conditions[]?; .type == "Ready" and .status == "True");
start:
  - service("web"; front), pod("a"; front; "10.244.9.1")
text:
  - en: The Service web selects app=web,tier=front. The ready pod a (10.244.9.1) has both labels
    zh: Service web 选择 app=web,tier=front。就绪的 Pod a（10.244.9.1）带有这两个标签
notVaried:
  - {en: ports, zh: 端口}
  - {en: several slices, zh: 多个 slice}
rules:
  - text: {en: Only selected pods are listed in the end, zh: 最终只列出选中的 Pod}
    when: in the end
    facts:
      extra: >-
        [.services[] as $service | ([slices_of($service)[].endpoints[]?.addresses[]] - [selected_by($service)[].status.podIP])[]
        | [$service.metadata.name, .]][0]
      service: $extra[0]
      address: $extra[1]
    holds: $extra == null
    finding: {en: 'the slice of {service} lists {address}, which is no selected pod', zh: '{service} 的 slice 列出了 {address}，而它不是选中的 Pod'}
  - text: {en: Traffic goes to exactly the selected pods that are ready in the end, zh: 最终流量恰好发往选中且就绪的 Pod}
    when: in the end
    facts:
      # Traffic goes only to the first address of an endpoint.
      wrong: >-
        [.services[] as $service | {name: $service.metadata.name,
        listed: ([slices_of($service)[].endpoints[]? | select(.conditions.ready != false) | .addresses[0]] | sort),
        serving: ([selected_by($service)[] | select(is_serving) | .status.podIP] | sort)} | select(.listed != .serving)][0]
      service: $wrong.name
      listed: $wrong.listed | tojson
      serving: $wrong.serving | tojson
    holds: $wrong == null
    finding: {en: 'the traffic of {service} goes to {listed}, and should go to {serving}', zh: '{service} 的流量发往 {listed}，应当发往 {serving}'}
variations:
  - text: {en: 'pods that come and go', zh: '来来去去的 Pod'}
    cases:
      - interventions:
          - name: delete
            text: {en: 'Somebody deletes the pod a', zh: '有人删除了 Pod a'}
            writes: 'named("a") | {delete: .}'
      - interventions:
          - name: replace
            text: {en: 'The pod c (10.244.9.3) starts, and the pod a is deleted', zh: 'Pod c（10.244.9.3）启动了，Pod a 被删除'}
            writes: 'pod("c"; front; "10.244.9.3"), (named("a") | {delete: .})'
      - interventions:
          - name: address
            text: {en: 'The pod a is created again, and gets the address 10.244.9.4', zh: 'Pod a 被重新创建，得到地址 10.244.9.4'}
            writes: 'named("a") | select(.metadata.finalizers == null) | {delete: .}, pod("a"; front; "10.244.9.4")'
      - text: {en: 'The pod c has both labels, but no address yet', zh: 'Pod c 带有这两个标签，但还没有地址'}
        start: '{create: unstarted("c"; front)}'
        interventions:
          - name: start
            text: {en: 'The pod c gets the address 10.244.9.3, and is ready', zh: 'Pod c 得到地址 10.244.9.3，并且就绪'}
            writes: 'named("c") | running("10.244.9.3"; conditions("True"))'
  - text: {en: 'Services', zh: 'Service'}
    cases:
      - text: {en: 'The Service db-admin selects app=db, which the ready pod d (10.244.9.5) has', zh: 'Service db-admin 选择 app=db，就绪的 Pod d（10.244.9.5）带有这个标签'}
        start: 'service("db-admin"; {app: "db"}), pod("d"; {app: "db"}; "10.244.9.5")'
        interventions:
          - name: service
            text: {en: 'Somebody creates the Service db, which selects app=db, too', zh: '有人创建了 Service db，它也选择 app=db'}
            writes: 'service("db"; {app: "db"})'
