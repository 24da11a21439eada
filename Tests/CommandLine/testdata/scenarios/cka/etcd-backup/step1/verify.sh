#!/bin/bash
set -euo pipefail

snapshot=/opt/backup/etcd.db
[ -f "$snapshot" ] || { echo "❌ $snapshot does not exist"; exit 1; }
keys=$(etcdutl snapshot status "$snapshot" -w json | jq -r .totalKey)
[ "$keys" -gt 50 ] || { echo "❌ only $keys keys: is this the cluster's etcd?"; exit 1; }
echo "✅ $keys keys in $(stat -c %s "$snapshot") bytes"
