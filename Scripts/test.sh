#!/usr/bin/env bash
# Builds everything once, under the import check, and runs every test.
set -euo pipefail
cd "$(dirname "$0")/.."
swift=${SWIFT:-swift}
Scripts/build.sh debug --build-tests
# What tests replace must not fill the trash of whoever runs them.
export KUBARIUM_STATE=$PWD/.build/test-state
rm -rf "$KUBARIUM_STATE"
if [ $# -gt 0 ]; then exec "$swift" test --skip-build --parallel "$@"; fi
"$swift" test --skip-build --parallel --skip EtcdGRPCTests
# gRPC needs the threads that the other tests keep busy: alone it is quick, beside them it starves.
exec "$swift" test --skip-build --no-parallel --filter EtcdGRPCTests
