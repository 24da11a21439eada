# Runs .ci/run. One job builds, and runs all chosen tests; the linters need no build, and run beside it.
# The release workflow calls this one for each architecture, and then every test runs.
name: ci

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
    inputs:
      runner:
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # The linters find the same on each architecture.
        part: ${{ fromJSON(!inputs.runner && '["lint", "test-commit"]' || endsWith(inputs.runner, '-arm') && '["test-all"]' || '["lint", "test-all"]') }}
    runs-on: ${{ inputs.runner || 'ubuntu-24.04' }}
    timeout-minutes: ${{ inputs.runner && 300 || 90 }}
    container:
      image: swift:6.3-bookworm
      # Chromium needs more shared memory than Docker's 64 MB. Without --init, nothing reaps orphans.
      options: --shm-size 1g --init
    steps:
      - uses: actions/checkout@v6
        with:
          # The history tells which files have changed.
          fetch-depth: 0
      - name: Install tools
        id: tools
        run: |
          apt-get update
          apt-get install -y make zstd
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          echo "swift=$(swift --version 2>&1 | cksum | cut -d' ' -f1)" >>"$GITHUB_OUTPUT"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          generate-run-shell: false
      # The dependencies keep their build. Our own modules are compiled again, since their files are newer.
      - uses: actions/cache@v5
        if: matrix.part != 'lint'
        with:
          path: |
            .build/quick
            .build/standard-O0.h*
          key: build-${{ runner.arch }}-${{ steps.tools.outputs.swift }}-${{ hashFiles('Package.swift', 'Scripts/build.sh') }}
          restore-keys: build-${{ runner.arch }}-${{ steps.tools.outputs.swift }}-
      - name: Run
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        # After the first push of a branch, or a forced one, the clone has no such commit.
        run: SINCE=$(git rev-parse --verify --quiet "$BASE^{commit}" || true) .ci/run ${{ matrix.part }}
