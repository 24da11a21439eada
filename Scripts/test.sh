#!/usr/bin/env bash
# Builds the tests on top of what `make run` has built, and runs them. --help lists the options.
#
#   ONLY=Scheduler,JQ   builds and runs only Tests/SchedulerTests and Tests/JQTests
#   BUILD=debug         uses a second build, which takes long at first, but then recompiles single files
set -euo pipefail
cd "$(dirname "$0")/.."
# Debian's own Python sees the modules of Debian's packages.
runner=(/usr/bin/python3 -B Scripts/run-tests.py)
[[ ! " $* " =~ \ (-h|--help)\  ]] || exec "${runner[@]}" --help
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
build=${BUILD:-quick}
case $build in
quick) folder=.build/quick/release ;;
debug) folder=.build/debug ;;
*) echo "kubarium: BUILD is quick or debug, not $build." >&2 && exit 2 ;;
esac
Scripts/build.sh "$build" "${goal[@]}"
exec "${runner[@]}" --build "$folder" "$@"
