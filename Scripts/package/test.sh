#!/usr/bin/env bash
# test.sh [debian] [installed] [dependency]: tries the ways to install Kubarium; all by default.
#
#   debian      the archive, then the package, from dist/ in an empty Debian 12; needs root
#   installed   make install
#   dependency  another Swift package that names the last commit, by tag and by branch
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; rm -rf --one-file-system "$work"' EXIT
root=$work/root
fail() { echo "package-test: $*" >&2; exit 1; }

# A command in the empty Debian, as nobody and without variables. Its /proc ends with it.
inside=(unshare --mount-proc="$root/proc" chroot --userspec=65534:65534 "$root" env -i -C /tmp)

# try_labs COMMAND...: a learner's first step, and a whole lab.
try_labs() {
    printf 'kubectl create -f dow.yaml\nkubectl wait --for=condition=Ready pod/downward\n' |
        "$@" run 3 >"$work/screen"
    grep -q 'pod/downward condition met' "$work/screen" || fail "run 3 shows: $(cat "$work/screen")"
    "$@" verify 3
}

# try_serve KUBECONFIG COMMAND...: a stock kubectl runs a pod. COMMAND writes KUBECONFIG as ./config.
try_serve() {
    local config=$1
    shift
    rm -f "$config"
    "$@" serve --port 0 --kubeconfig config &
    for _ in $(seq 100); do [ -s "$config" ] || sleep 0.2; done
    [ -s "$config" ] || fail "serve has not started"
    local kubectl=(kubectl --kubeconfig "$config" --cache-dir "$work/cache")
    "${kubectl[@]}" run web --image=nginx
    "${kubectl[@]}" wait --for=condition=Ready pod/web --timeout=60s
    kill $!
    wait $! || true
}

# try_class COMMAND...: a class starts, which it does only if it has the page's terminal.
try_class() {
    "$@" class --port 0 >"$work/class" 2>&1 &
    for _ in $(seq 100); do grep -q Ctrl-C "$work/class" || sleep 0.2; done
    grep -q Ctrl-C "$work/class" || fail "class has not started: $(cat "$work/class")"
    kill $!
    wait $! || true
}

test_debian() {
    [ "$(id -u)" -eq 0 ] || fail "debootstrap and chroot need root"
    command -v debootstrap >/dev/null || fail "install debootstrap"
    compgen -G 'dist/*.deb' >/dev/null || fail "run make package first"
    [ -z "$(find dist -type f -size +40000000c)" ] || fail "a download is over 40 MB"
    local mirror
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
    [ -n "$mirror" ] || fail "apt knows no mirror of Debian; run apt-get update"
    debootstrap --variant=minbase bookworm "$root" "$mirror" >"$work/log" || fail "$(tail "$work/log")"

    tar -C "$root/opt" --strip-components=1 -xf dist/*.tar.xz
    [ "$(du -sb "$root/opt" | cut -f1)" -lt 120000000 ] || fail "the installation is over 120 MB"
    [ -s "$root/opt/share/doc/kubarium/licences/GPL-3" ] || fail "the licences are missing"
    try_labs "${inside[@]}" /opt/bin/kubarium
    try_serve "$root/tmp/config" "${inside[@]}" /opt/bin/kubarium-server
    try_class "${inside[@]}" /opt/bin/kubarium

    cp dist/*.deb "$root/kubarium.deb"
    chroot "$root" dpkg --install /kubarium.deb
    zgrep -q 'kubarium grade' "$root/usr/share/man/man1/kubarium.1.gz" || fail "no man page"
    bash -n "$root/usr/share/bash-completion/completions/kubarium"
    try_labs "${inside[@]}" kubarium
    try_serve "$root/tmp/config" "${inside[@]}" kubarium
    try_class "${inside[@]}" kubarium
    # The tests run a debug build, so only this notices a fault of the optimizer.
    "${inside[@]}" kubarium verify --all
}

test_installed() {
    make --no-print-directory install PREFIX="$work/a prefix"
    try_labs env -i -C "$work" "$work/a prefix/bin/kubarium"
    try_serve "$work/config" env -i -C "$work" "$work/a prefix/bin/kubarium"
}

test_dependency() {
    git clone --quiet . "$work/kubarium"
    git -C "$work/kubarium" tag 999.0.0
    git -C "$work/kubarium" branch package-test
    mkdir "$work/course"
    for version in 'exact: "999.0.0"' 'branch: "package-test"'; do
        cat >"$work/course/Package.swift" <<END
// swift-tools-version: 6.2
import PackageDescription
let package = Package(name: "course", dependencies: [.package(url: "file://$work/kubarium", $version)])
END
        env -C "$work/course" "${SWIFT:-swift}" run kubarium verify 3 2>"$work/log" ||
            fail "$version: $(tail "$work/log")"
    done
}

command -v kubectl >/dev/null || fail "install kubectl (Debian's kubernetes-client will do)"
[ $# -gt 0 ] || set -- debian installed dependency
for part in "$@"; do
    declare -F "test_$part" >/dev/null || fail "no part $part; choose debian, installed or dependency"
    "test_$part"
    echo "package-test: $part passed"
done
