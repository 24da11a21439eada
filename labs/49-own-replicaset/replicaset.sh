# A ReplicaSet controller in sh and jq. Start it with: controller replicaset replicaset.sh
# `"text" | debug` prints to standard error, which the command `controller` shows.
jq '
def is_ready: any(.status.conditions[]?; .type == "Ready" and .status == "True");
def is_active: .metadata.deletionTimestamp == null and .status.phase != "Succeeded" and .status.phase != "Failed";
def new_pod($set): $set.spec.template
  | .kind = "Pod"
  | .metadata.generateName = $set.metadata.name + "-";

.object as $set
| $set.spec.replicas as $wanted
| [.cache.pods[] | select(is_active)] as $pods
| {writes: []}
'
