# Sends one write in each run, and waits for the event of a new pod before it creates the next.
jq '
.object as $set
| def is_own: any(.metadata.ownerReferences[]?; .uid == $set.metadata.uid);
  [.cache.pods[] | select(is_own and .metadata.deletionTimestamp == null and (.status.phase | IN("Succeeded", "Failed") | not))] as $pods
| (.note == "waiting" and all(.results[]; .outcome == "done")
   and all(.heard[]; .type != "ADDED" or (.object | is_own | not))) as $is_waiting
| ([$pods[].status.conditions[]? | select(.type == "Ready" and .status == "True")] | length) as $ready
| {replicas: ($pods | length), readyReplicas: $ready, availableReplicas: $ready,
   observedGeneration: $set.metadata.generation} as $status
| ($set | {apiVersion, kind, name: .metadata.name, uid: .metadata.uid, controller: true}) as $owner
| if $is_waiting then {note: "waiting"}
  elif $status.replicas < $set.spec.replicas then
    {note: "waiting", writes: [{create: ($set.spec.template | .kind = "Pod"
      | .metadata += {generateName: "\($owner.name)-", ownerReferences: [$owner]})}]}
  elif $status.replicas > $set.spec.replicas then {writes: [{delete: $pods[0]}]}
  elif any($status | keys[]; ($set.status[.] // 0) != $status[.]) then
    {writes: [{status: ($set | .status = $status)}]}
  else {} end
'
