#!/bin/bash
set -euo pipefail
helm status demo -n charts -o json | jq -e '.info.status == "deployed"'
