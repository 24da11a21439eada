#!/bin/bash
set -euo pipefail
[[ $(helm list -n charts -o json | jq -r '.[] | select(.name == "demo") | .revision') -ge 2 ]]
[[ $(kubectl -n charts get cm demo-greeting -o go-template='{{.data.text}}') == ahoy ]]
helm get values demo -n charts -o json | jq -e '.image.tag | tostring == "1.27"'
