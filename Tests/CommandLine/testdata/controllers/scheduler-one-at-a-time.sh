# Notes the pod that it has bound last, and binds no other until its cache has that pod on a node.
jq '
def cpus: if endswith("m") then (.[:-1] | tonumber) / 1000 else tonumber end;
def cpu: .resources.requests.cpu // "0" | cpus;
def request: [([.spec.containers[] | cpu] | add), (.spec.initContainers[]? | cpu)] | max;
.object as $pod | [.cache.pods[] | select(.status.phase | IN("Succeeded", "Failed") | not)] as $pods | .note as $last
| [.cache.nodes[] | select(all(.spec.taints[]?; .effect == "PreferNoSchedule")) | .metadata.name as $name
   | select((.status.allocatable.cpu | cpus)
       >= ([$pod, ($pods[] | select(.spec.nodeName == $name)) | request] | add))
   | $name][-1] as $node
| if any($pods[]; .metadata.uid == $last and .spec.nodeName == null)
     and all(.results[]; .outcome == "done") then {note: $last}
  elif $node == null then {}
  else {note: $pod.metadata.uid,
        writes: [{create: {kind: "Binding", metadata: ($pod.metadata | {name, uid}), target: {name: $node}}}]}
  end
'
