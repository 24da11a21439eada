#!/usr/bin/env bash
# test.sh [PART]...: tries the ways to install Kubarium; all by default.
#
#   debian12    the archive, then the package, from dist/ in an empty Debian 12; needs root
#   debian13    the same in Debian 13
#   labs        all labs and routes with the package, in the last of these Debians, or else in Debian 12
#   wheel       the wheel from dist/ with pipx and with uvx, as a user without root; downloads uv
#   lintian     Debian's checks of the package; only an error fails
#   installed   make install
#   dependency  another Swift package that names the last commit, by tag and by branch
#
# DEBOOTSTRAP_CACHE names a folder that keeps the empty Debians for the next run.
set -euo pipefail
umask 022
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf --one-file-system "$work"' EXIT
root=$work/root
fail() { echo "package-test: $*" >&2; exit 1; }

# A command in the empty Debian, as nobody and without variables. Its /proc ends with it.
inside=(unshare --mount-proc="$root/proc" chroot --userspec=65534:65534 "$root" env -i -C /tmp)

# wait_for COMMAND...: succeeds when COMMAND does; fails if the last job ends first, or after two minutes.
wait_for() {
    local end=$((SECONDS + 120))
    until "$@"; do
        kill -0 $! 2>/dev/null && [ $SECONDS -lt $end ] || return 1
        sleep 0.2
    done
}

# try_labs COMMAND...: a learner's first step, and a whole lab.
try_labs() {
    printf 'kubectl create -f dow.yaml\nkubectl wait --for=condition=Ready pod/downward\n' |
        "$@" run 3 >"$work/screen"
    grep -q 'pod/downward condition met' "$work/screen" || fail "run 3 shows: $(cat "$work/screen")"
    "$@" verify 3
}

# lab_contents LAB COMMAND...: prints the lines of a proof that have the lab's files and version.
lab_contents() {
    local lab=$1
    shift
    echo 'save -' | "$@" run "$lab" --no-state | grep -E '^seal lab |^@[0-9]+ \. labfile '
}

# try_serve KUBECONFIG COMMAND...: a stock kubectl runs a pod. COMMAND writes KUBECONFIG as ./config.
try_serve() {
    local config=$1
    shift
    rm -f "$config"
    "$@" serve --port 0 --kubeconfig config &
    wait_for test -s "$config" || fail "serve has not started"
    local kubectl=(kubectl --kubeconfig "$config" --cache-dir "$work/cache")
    "${kubectl[@]}" run web --image=nginx
    "${kubectl[@]}" wait --for=condition=Ready pod/web --timeout=60s
    kill $!
    wait $! || true
}

# try_class COMMAND...: a class starts, and serves its page and the page's terminal.
try_class() {
    local url
    : >"$work/class"
    "$@" class --port 0 --lang en >"$work/class" 2>&1 &
    wait_for grep -q Ctrl-C "$work/class" || fail "class has not started: $(cat "$work/class")"
    url=$(sed -n 's|^Learners: *\(http://127.0.0.1:[0-9]*\).*|\1|p' "$work/class")
    serves "$url/" 'id="terminals"'
    serves "$url/learner/learner.js" connection.js
    serves "$url/xterm-modules.js" "^'/xterm'(require"
    serves "$url/xterm.css" xterm-viewport
    serves "$url/codemirror.js" CodeMirror
    serves "$url/marked.js" lexer
    kill $!
    wait $! || true
}

# serves URL PATTERN
serves() {
    curl --silent --show-error --fail --noproxy '*' --max-time 60 --output "$work/answer" "$1" ||
        fail "class does not serve $1"
    grep -q "$2" "$work/answer" || fail "$1 does not contain $2"
}

# bootstrap SUITE: makes $root an empty Debian.
bootstrap() {
    local mirror cached=${DEBOOTSTRAP_CACHE:+$DEBOOTSTRAP_CACHE/$1}
    rm -rf --one-file-system "$root"
    if [ -d "$cached" ]; then
        cp -a "$cached/." "$root"
        return
    fi
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
    [ -n "$mirror" ] || fail "apt knows no mirror of Debian; run apt-get update"
    # debootstrap mounts /proc and /sys. In a namespace of their own they end with it, even if it is killed.
    unshare --mount debootstrap --variant=minbase "$1" "$root" "$mirror" >"$work/log" ||
        fail "$(tail "$work/log")"
    if [ -n "$cached" ]; then
        mkdir -p "$DEBOOTSTRAP_CACHE"
        cp -aT "$root" "$cached.part"
        mv "$cached.part" "$cached"
    fi
}

# try_debian SUITE: the archive, then the package, which stays installed in $root.
try_debian() {
    [ "$(id -u)" -eq 0 ] || fail "debootstrap and chroot need root"
    compgen -G 'dist/*.deb' >/dev/null || fail "run make package first"
    bootstrap "$1"

    tar -C "$root/opt" --strip-components=1 -xf dist/*.tar.xz
    Scripts/package/sizes.sh "$root/opt" dist/*.deb dist/*.tar.xz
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
}

test_debian12() { try_debian bookworm; }

test_debian13() { try_debian trixie; }

# The tests run a mostly unoptimized build, so only this notices a fault of the optimizer.
test_labs() {
    [ -x "$root/usr/bin/kubarium" ] || try_debian bookworm
    "${inside[@]}" kubarium verify --all
    cp -R --parents --no-preserve=mode Tests/LabsTests/routes "$root/tmp"
    "${inside[@]}" kubarium check Tests/LabsTests/routes
}

test_wheel() {
    compgen -G 'dist/*.whl' >/dev/null || fail "run make package first"
    local home=$work/home wheel installed lab user=()
    mkdir "$home" "$work/archive"
    cp dist/*.whl "$home"
    wheel=$(echo "$home"/*.whl)
    /usr/bin/python3 -m venv "$work/uv"
    "$work/uv/bin/pip" install --quiet --disable-pip-version-check uv
    if [ "$(id -u)" -eq 0 ]; then
        chmod 755 "$work"
        chown -R 65534:65534 "$home"
        user=(setpriv --reuid 65534 --regid 65534 --clear-groups)
    fi
    user+=(env -i -C "$home" HOME="$home" PATH="$home/.local/bin:$work/uv/bin:/usr/bin:/bin" PIP_NO_INDEX=1 UV_OFFLINE=1)

    # Without an index, pipx complains that it cannot update its own pip, and goes on.
    "${user[@]}" pipx install "$wheel" >"$work/log" 2>&1 || fail "pipx: $(tail "$work/log")"
    # This machine has Debian's JavaScript libraries, so the page would also work if the wheel lacked them.
    tar -C "$work/archive" --strip-components=1 -xf dist/*.tar.xz
    installed=$(realpath "$(dirname "$(realpath "$home/.local/bin/kubarium")")/../share/kubarium")
    diff -rq "$work/archive/share/kubarium" "$installed" >"$work/differences" || [ $? -eq 1 ]
    if grep -v "^Only in $installed/labs/[0-9]" "$work/differences"; then
        fail "pipx has installed other files than the archive has"
    fi
    # An installer may add files to a lab's folder, as pipx adds compiled Python. They must not change the lab.
    sed "s|^Only in $installed/labs/\([0-9]*\).*|\1|" "$work/differences" | sort -u | while read -r lab; do
        lab_contents "$lab" "${user[@]}" "$work/archive/bin/kubarium" >"$work/expected"
        lab_contents "$lab" "${user[@]}" kubarium | diff "$work/expected" - || fail "pipx has changed lab $lab"
    done
    try_labs "${user[@]}" kubarium
    try_class "${user[@]}" kubarium
    "${user[@]}" pipx uninstall kubarium

    try_labs "${user[@]}" uvx --from "$wheel" kubarium
    try_class "${user[@]}" uvx --from "$wheel" kubarium
}

test_lintian() {
    compgen -G 'dist/*.deb' >/dev/null || fail "run make package first"
    lintian --allow-root --fail-on error dist/*.deb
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
parts=(debian12 debian13 labs wheel lintian installed dependency)
[ $# -gt 0 ] || set -- "${parts[@]}"
# "debian" stands for the three parts that try the packages.
read -ra chosen <<<"$(sed 's/\bdebian\b/debian12 debian13 labs/' <<<"$*")"
for part in "${chosen[@]}"; do
    declare -F "test_$part" >/dev/null || fail "no part $part; choose from: ${parts[*]}"
done
for part in "${chosen[@]}"; do
    start=$SECONDS
    "test_$part"
    echo "package-test: $part passed in $((SECONDS - start)) s"
done
