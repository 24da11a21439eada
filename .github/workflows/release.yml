# Builds the Debian package and the archive, tries them, and attaches them to the tag's release.
name: release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: write

jobs:
  package:
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      # The test mounts /proc in a chroot.
      options: --privileged
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - name: Install tools
        run: |
          apt-get update
          apt-get install -y debootstrap gh kubernetes-client make xz-utils
          git config --global --add safe.directory '*'
      - run: make package
      - run: make package-test
      - name: Publish
        if: github.ref_type == 'tag'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          test "$(.build/release/kubarium-server --version)" = "$GITHUB_REF_NAME"
          gh release create "$GITHUB_REF_NAME" --generate-notes dist/*
