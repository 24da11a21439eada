# Builds the Debian package and the archive for amd64 and arm64. If all tests pass on both, it attaches
# the four files to the tag's release. Started by hand on a branch, it does everything but publish.
name: release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  ci:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    uses: ./.github/workflows/ci.yml
    with:
      runner: ${{ matrix.runner }}

  package:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container:
      image: swift:6.3-bookworm
      # The test mounts /proc in a chroot.
      options: --privileged
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - name: Install tools
        run: |
          apt-get update
          apt-get install -y curl debian-archive-keyring debootstrap kubernetes-client make
          git config --global --add safe.directory '*'
      - run: make package
      - name: Compare the version with the tag
        if: github.ref_type == 'tag'
        run: test "$(.build/release/kubarium-server --version)" = "$GITHUB_REF_NAME"
      - run: make package-test
      - uses: actions/upload-artifact@v7
        with:
          name: dist-${{ runner.arch }}
          path: dist/
          if-no-files-found: error

  publish:
    if: github.ref_type == 'tag'
    needs: [ci, package]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: dist
          merge-multiple: true
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes dist/*
