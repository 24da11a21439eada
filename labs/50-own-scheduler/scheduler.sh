# A scheduler in sh and jq. Start it with: controller scheduler scheduler.sh
# `"text" | debug` prints to standard error, which the command `controller` shows.
jq '
def millicores: if endswith("m") then rtrimstr("m") | tonumber else tonumber * 1000 end;
def cpu: .resources.requests.cpu // "0" | millicores;
def request: [([.spec.containers[] | cpu] | add), (.spec.initContainers[]? | cpu)] | max;
def capacity: .status.allocatable.cpu | millicores;
def binding($pod; $node):
  {kind: "Binding", metadata: ($pod.metadata | {name, uid}), target: {name: $node}};

.object as $pod
| [.cache.pods[] | select(.status.phase != "Succeeded" and .status.phase != "Failed")] as $pods
| [.cache.nodes[] | .metadata.name] as $nodes
| {writes: []}
'
