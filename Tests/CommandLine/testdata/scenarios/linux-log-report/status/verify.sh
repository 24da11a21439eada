#!/usr/bin/env bash
set -euo pipefail

declare -A want=([200]=4 [404]=2 [500]=2) got=()
while read -r status count; do
  got[$status]=$count
done < /root/status.txt

for status in "${!want[@]}"; do
  if [[ ${got[$status]:-0} -ne ${want[$status]} ]]; then
    printf 'The count for %s is wrong: %s\n' "$status" "${got[$status]:-none}"
    exit 1
  fi
done
