#!/bin/bash
errors=0
check() {
  local label=$1
  shift
  if "$@" &> /dev/null; then echo "[ok]   $label"; else echo "[FAIL] $label"; ((errors++)); fi
}

check "the context uses sprint" test "$(kubectl config view --minify -o jsonpath='{..namespace}')" = sprint
check "the manifest is saved" grep -q '^kind: Pod' /opt/course/1/runner.yaml
check "the Pod exists" kubectl -n sprint get pod runner
exit $errors
