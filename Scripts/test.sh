#!/usr/bin/env bash
# Builds under the import check, and runs the tests. Arguments go to `swift test`.
#
#   ONLY=Scheduler,JQ   builds and runs only Tests/SchedulerTests and Tests/JQTests
set -euo pipefail
cd "$(dirname "$0")/.."
swift=${SWIFT:-swift}
# What tests replace must not fill the trash of whoever runs them.
export KUBARIUM_STATE=$PWD/.build/test-state
rm -rf "$KUBARIUM_STATE"

goal=(--build-tests)
if [ -n "${ONLY:-}" ]; then
    folders=()
    for name in ${ONLY//,/ }; do
        folders+=("${name%Tests}Tests")
        [ -d "Tests/${folders[-1]}" ] || {
            echo "kubarium: there is no Tests/${folders[-1]}. Exercises test the other modules" \
                "(CONTRIBUTING.md). ONLY takes: $(cd Tests && echo *Tests | sed 's/Tests//g')" >&2
            exit 2
        }
    done
    KUBARIUM_TESTS=$(IFS=,; echo "${folders[*]}")
    export KUBARIUM_TESTS
    grep -rqw BuiltProgram "${folders[@]/#/Tests/}" || goal=(--product kubariumPackageTests)
fi
Scripts/build.sh debug "${goal[@]}"

if [ $# -gt 0 ]; then exec "$swift" test --skip-build --parallel "$@"; fi
# gRPC needs the threads that the other tests keep busy: alone it is quick, beside them it starves.
if [ "${KUBARIUM_TESTS:-}" != EtcdGRPCTests ]; then
    "$swift" test --skip-build --parallel --skip EtcdGRPCTests
fi
if [[ ${KUBARIUM_TESTS:-EtcdGRPCTests} == *EtcdGRPCTests* ]]; then
    "$swift" test --skip-build --no-parallel --filter EtcdGRPCTests
fi
if [ -z "${ONLY:-}" ]; then
    # Two at a time: each keeps one core busy at most, and Outside mostly waits for the wall clock.
    printf 'Tests/%s\n' Outside Courses Manual Releases Tools |
        KUBARIUM=$PWD/.build/debug/kubarium xargs -n 1 -P 2 python3 -B -m unittest discover -s
fi
