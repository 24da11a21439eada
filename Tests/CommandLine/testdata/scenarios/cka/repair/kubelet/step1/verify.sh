#!/bin/bash
fail() { echo "FAIL: $*"; exit 1; }

ssh node01 systemctl is-active --quiet kubelet || fail "the kubelet does not run"
[ "$(ssh node01 systemctl is-enabled kubelet)" = enabled ] || fail "the kubelet would not start at boot"
kubectl wait --for=condition=Ready node/node01 --timeout=40s &>/dev/null || fail "node01 is not Ready"
echo PASS
