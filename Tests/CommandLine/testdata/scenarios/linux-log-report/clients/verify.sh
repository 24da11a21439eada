#!/usr/bin/env bash
set -euo pipefail

[[ -s /root/top.txt ]] || { echo "/root/top.txt is missing or empty" >&2; exit 1; }
mapfile -t lines < /root/top.txt
(( ${#lines[@]} == 2 )) || { echo "expected 2 lines, found ${#lines[@]}" >&2; exit 1; }
for line in "${lines[@]}"; do
  [[ $line =~ ^([0-9]{1,3}\.){3}[0-9]{1,3}$ ]] || { echo "not an address: $line" >&2; exit 1; }
done
[[ ${lines[*]} == "203.0.113.7 198.51.100.4" ]]
