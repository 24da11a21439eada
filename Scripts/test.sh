#!/usr/bin/env bash
# Builds the tests on top of what `make run` has built, and runs them. --help lists the options.
set -euo pipefail
cd "$(dirname "$0")/.."
# What tests replace must not fill the trash of whoever runs them.
export KUBARIUM_STATE=$PWD/.build/test-state
rm -rf "$KUBARIUM_STATE"
# Debian's own Python sees the modules of Debian's packages.
exec /usr/bin/python3 -B Scripts/run-tests.py "$@"
