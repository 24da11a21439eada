# Keeps a ConfigMap for each Website. It works as long as nothing goes wrong.

# Reads one Website and its ConfigMap, and writes what differs.
reconcile() {
  site=$(kubectl get website "$1" --ignore-not-found -o json) || return 1
  [ -n "$site" ] || return 0
  found=$(kubectl get configmap "$1" --ignore-not-found -o json) || return 1
  wanted=$(jq '{apiVersion: "v1", kind: "ConfigMap", data: {text: .spec.text},
    metadata: {name: .metadata.name, ownerReferences: [{apiVersion, kind,
      name: .metadata.name, uid: .metadata.uid, controller: true}]}}' <<< "$site")

  if [ -z "$found" ]; then
    kubectl create -f - <<< "$wanted" || return 1
  elif jq -e --argjson wanted "$wanted" '. * $wanted != .' <<< "$found" > /dev/null; then
    # What was read has a resourceVersion, and the update sends it back.
    jq --argjson wanted "$wanted" '. * $wanted' <<< "$found" | kubectl replace -f - || return 1
  fi

  generation=$(jq .metadata.generation <<< "$site")
  [ "$generation" = "$(jq .status.observedGeneration <<< "$site")" ] ||
    kubectl patch website "$1" --subresource=status --type=merge \
      -p "status: {observedGeneration: $generation}"
}

handle() {
  reconcile "$1" || echo "gave up on $1"
}

# kubectl lists all Websites, and then watches for changes.
follow() {
  kubectl get websites --watch -o name | while read -r line; do
    handle "${line#*/}"
  done
}

follow
