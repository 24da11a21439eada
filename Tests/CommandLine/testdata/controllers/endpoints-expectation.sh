# Lets the API server name the slice, and therefore notes that it expects a slice in its cache.
# After a lost answer, it deletes the second slice.
jq '
.object as $service | {"kubernetes.io/service-name": $service.metadata.name} as $labels
| def has_labels($wanted): (.metadata.labels // {}) as $own | $own + $wanted == $own;
  [.cache.endpointslices[] | select(has_labels($labels))] as $slices | $slices[0] as $old
| [.cache.pods[] | select(.status.podIP and has_labels($service.spec.selector))
   | {addresses: [.status.podIP], conditions: {ready: (.metadata.deletionTimestamp == null
       and any(.status.conditions[]?; .type == "Ready" and .status == "True"))}}] as $endpoints
| if $old then {writes: ([$old | select((.endpoints // []) != $endpoints) | {update: (.endpoints = $endpoints)}]
    + [{delete: $slices[1:][]}])}
  elif .note and .time < .note and all(.results[]; .outcome == "done")
    and all(.heard[]; .object.kind != "EndpointSlice") then {note, runAgainAfter: 60}
  else {note: (.time + 60), runAgainAfter: 60, writes: [{create: {
    kind: "EndpointSlice", addressType: "IPv4", endpoints: $endpoints,
    metadata: {generateName: "\($service.metadata.name)-", labels: $labels},
    ports: [$service.spec.ports[] | {name: (.name // ""), port}]}}]}
  end
'
