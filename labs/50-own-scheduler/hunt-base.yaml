# What all hunts of this lab share.
actors: [scheduler]
resources: [nodes, pods]
definitions: |
  def change($fields): {patch: ({kind, metadata: (.metadata | {name, namespace} | del(.. | nulls))} * $fields)};
  def taint($name; $taints): {kind: "Node", metadata: {name: $name}} | change({spec: {taints: $taints}});
  # The API server gives a new node a taint, which is removed here.
  def node($name; $cpu): {create: {kind: "Node", metadata: {name: $name}, status: {
    capacity: {cpu: "8", memory: "8Gi", pods: "110"}, allocatable: {cpu: $cpu, memory: "8Gi", pods: "110"}}}}, taint($name; null);
  def containers($cpus): [$cpus | to_entries[] | {name: "c\(.key)", image: "nginx"} + (if .value then {resources: {requests: {cpu: .value}}} else {} end)];
  def pod($name; $cpus; $more): {create: ({kind: "Pod", metadata: {name: $name},
    spec: {terminationGracePeriodSeconds: 0, automountServiceAccountToken: false, containers: containers($cpus)}} * $more)};
  def pod($name; $cpus): pod($name; $cpus; {});
  def on($node): {spec: {nodeName: $node}};
  def named($name): .pods[] | select(.metadata.name == $name);
  def millicores: if endswith("m") then rtrimstr("m") | tonumber else tonumber * 1000 end;
  def cpu: .resources.requests.cpu // "0" | millicores;
  def request: [([.spec.containers[] | cpu] | add), (.spec.initContainers[]? | cpu)] | max;
  def is_closed: any(.spec.taints[]?; .effect != "PreferNoSchedule");
  def used($node): [.pods[] | select(.spec.nodeName == $node.metadata.name and (.status.phase | IN("Succeeded", "Failed") | not)) | request] | add // 0;
  def capacity: .status.allocatable.cpu | millicores;
  def is_waiting: .spec.nodeName == null and .spec.schedulerName == "default-scheduler";
  def just_bound: [.previous.pods[] | select(.spec.nodeName == null) | .metadata.uid] as $before
    | .pods[] | select(.spec.nodeName and (.metadata.uid | IN($before[])));
  def overfull: [just_bound as $pod | select($pod | request > 0) | (.nodes[] | select(.metadata.name == $pod.spec.nodeName)) as $node
    | {node: $node.metadata.name, used: used($node), capacity: ($node | capacity)} | select(.used > .capacity)][0];
start:
  - node("node-a"; "2"), node("node-b"; "2")
text:
  - {en: The nodes node-a and node-b have 2 CPUs each for pods, zh: 节点 node-a 和 node-b 各有 2 个 CPU 可供 Pod 使用}
notVaried:
  - {en: tolerations, zh: 容忍}
  - {en: memory, zh: 内存}
rules:
  - text: {en: Pods go only to nodes that exist, zh: Pod 只会去存在的节点}
    facts:
      unknown: '[just_bound.spec.nodeName] - [.nodes[].metadata.name] | join(", ")'
    holds: $unknown == ""
    finding: {en: 'there is no node {unknown}', zh: '节点 {unknown} 不存在'}
  - text: {en: No pod waits in the end while a node can take it, zh: 只要有节点能接收，最终就没有 Pod 在等待}
    when: in the end
    facts:
      pair: >-
        [(.pods[] | select(is_waiting)) as $pod | (.nodes[] | select(is_closed | not)) as $node
        | select(used($node) + ($pod | request) <= ($node | capacity)) | [$pod, $node] | map(.metadata.name)][0]
      pod: $pair[0]
      node: $pair[1]
    holds: $pair == null
    finding: {en: 'the pod {pod} still waits, although {node} could take it', zh: 'Pod {pod} 仍在等待，而 {node} 可以接收它'}
