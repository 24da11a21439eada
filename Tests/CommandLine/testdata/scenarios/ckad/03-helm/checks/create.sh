#!/bin/bash
set -euo pipefail
helm template test /root/greeter --show-only templates/greeting.yaml | grep 'text: "hello"'
