# An operator for Websites in sh and jq. Start it with:
#   controller website website.sh --watch deployments,services,configmaps
# `"text" | debug` prints to standard error, which the command `controller` shows.
jq '
def find($name): map(select(.metadata.name == $name))[0];
def new_metadata: {name: .metadata.name};
def new_deployment: {website: .metadata.name} as $labels
  | {kind: "Deployment", metadata: new_metadata, spec: {replicas: .spec.replicas, selector: {matchLabels: $labels},
     template: {metadata: {labels: $labels}, spec: {containers: [{name: "main", image: .spec.image}]}}}};
def new_service: {kind: "Service", metadata: new_metadata, spec: {selector: {website: .metadata.name}, ports: [{port: 80}]}};

.object as $site
| $site.metadata.name as $name
| (.cache.deployments | find($name)) as $deployment
| (.cache.services | find($name)) as $service
| (.cache.configmaps | find("dns")) as $dns
| {writes: []}
'
