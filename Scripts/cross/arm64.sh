#!/usr/bin/env bash
# arm64.sh [STEP]...: builds kubarium for arm64 on an x86-64 machine, and runs it under qemu; all steps by default.
#
#   setup    Debian unstable with its Swift compiler and qemu, and the same packages for arm64; needs root
#   build    the quick build for arm64; needs root
#   play     plays the first route of each lab under qemu, and keeps its proof
#   grade    replays those proofs on this machine
#
# ARM64_FOLDER names the folder for all of that. KUBARIUM names the program for x86-64, by default the quick build.
# ROUTES=03 plays only the files of Tests/LabsTests/routes whose names begin like that.
set -euo pipefail
umask 022
cd "$(dirname "$0")/../.."
folder=$(realpath -m "${ARM64_FOLDER:-/var/tmp/kubarium-arm64}")
root=$folder/root
played=$folder/played
export KUBARIUM_HOME=$PWD KUBARIUM_STATE=$played/state LANG=C
target=aarch64-unknown-linux-gnu
resources=/usr/libexec/swift/lib/swift
fail() { echo "test-arm: $*" >&2; exit 1; }

setup() {
    [ ! -e "$root/usr/local/bin/arm64-clang" ] || return 0
    local mirror package packages=swiftlang-dev,g++,libarchive-dev,libcmark-gfm-dev,libcmark-gfm-extensions-dev
    packages+=,libreadline-dev,libsqlite3-dev,zlib1g-dev
    # shellcheck disable=SC2016
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
    [ -n "$mirror" ] || fail "apt knows no mirror of Debian; run apt-get update"
    mkdir -p "$folder"
    unshare --mount debootstrap --variant=minbase unstable "$root" "$mirror"
    DEBIAN_FRONTEND=noninteractive unshare --mount-proc="$root/proc" chroot "$root" \
        apt-get install -y -qq --no-install-recommends swiftlang-dev g++ git qemu-user
    # The packages for arm64 are only unpacked, because their scripts cannot run here.
    debootstrap --variant=minbase --arch=arm64 --download-only --include="$packages" unstable "$folder/arm" "$mirror"
    for package in "$folder"/arm/var/cache/apt/archives/*.deb; do dpkg-deb --extract "$package" "$root/arm64"; done
    # build.sh also calls the C compiler itself, without the options that SwiftPM adds.
    printf '#!/bin/sh\nexec /usr/libexec/swift/bin/clang --target=%s --sysroot=/arm64 "$@"\n' $target |
        install /dev/stdin "$root/usr/local/bin/arm64-clang"
}

build() {
    mkdir -p .build "$folder/build" "$root$PWD"
    # In this namespace, .build is the folder for arm64.
    # The libraries are fetched outside the chroot, with the host's git settings.
    # With --triple, SwiftPM passes on neither -sdk nor -fPIC.
    # shellcheck disable=SC2016
    env folder="$folder" root="$root" unshare --mount-proc="$root/proc" bash -ec '
        mount --bind "$folder/build" .build
        mount --rbind "$PWD" "$root$PWD"
        KUBARIUM_BUILD=quick "${SWIFT:-swift}" package --scratch-path .build/quick resolve
        exec chroot "$root" env -i -C "$PWD" HOME=/root PATH=/usr/bin CC=/usr/local/bin/arm64-clang "$@"' - \
        Scripts/build.sh quick --product kubarium --skip-update --jobs "$(nproc)" --triple $target --sdk /arm64 \
        -Xswiftc -resource-dir -Xswiftc /arm64$resources -Xswiftc -sdk -Xswiftc /arm64 -Xswiftc -use-ld=lld -Xcc -fPIC
}

play() {
    local file
    # Kubarium forks only if /proc/self/task lists one thread, and qemu adds one. This folder below -L hides it.
    mkdir -p "$root/arm64/proc/self/task/1"
    rm -rf "$played"
    mkdir -p "$played/routes" "$played/proofs"
    for file in Tests/LabsTests/routes/"${ROUTES:-}"*.txt; do
        awk '/^== / { count++ } count == 1' "$file" >"$played/routes/${file##*/}"
    done
    "$root/usr/bin/qemu-aarch64" -L "$root/arm64" -E "LD_LIBRARY_PATH=$resources/linux" \
        "$folder/build/quick/$target/release/kubarium" check "$played/routes" --homework "$played/proofs"
    # Remove the console texts, so that only the proofs are graded.
    rm "$played"/proofs/*.txt
}

grade() {
    local file
    # Only a route that earns all points leaves a proof.
    for file in "$played"/routes/*; do
        compgen -G "$played/proofs/$(basename "$file" .txt)-*" >/dev/null || fail "$file has left no proof"
    done
    # A proof has a digest of what each command has printed, and fails if its replay prints anything else.
    "${KUBARIUM:-.build/quick/release/kubarium}" grade "$played/proofs" --confirmed-only --seconds 600
}

[ $# -gt 0 ] || set -- setup build play grade
for step; do
    [[ $step =~ ^(setup|build|play|grade)$ ]] || fail "no step $step; choose from: setup build play grade"
    "$step"
done
