#!/usr/bin/env bash
set -euo pipefail

readonly subject=system:serviceaccount:ci:watcher
problems=()

while IFS='|' read -r want verb resource namespace; do
  got=$(kubectl auth can-i "$verb" "$resource" -n "$namespace" --as "$subject" || true)
  [[ $got == "$want" ]] || problems+=("${verb^} $resource in $namespace: expected $want, got $got")
done <<-TABLE
	yes|get|pods|ci
	yes|list|pods|ci
	no|delete|pods|ci
	no|get|secrets|ci
	no|list|pods|kube-system
TABLE

if ((${#problems[@]})); then
  printf ' - %s\n' "${problems[@]}" >&2
  exit 1
fi
