#!/usr/bin/env bash
# Runs a command beside a real cluster of one node, with KUBECONFIG set. The two have a network with no
# way out, and mounts and processes of their own, all of which go when the command ends. Root only.
#
# Usage: Scripts/compare/isolated.sh COMMAND...    (with PROGRAMS and NGINX, as node.sh takes them)
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
address=198.51.100.2

make_network() {
    unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
    ip link set lo up
    # A bridge without ports: Services need a default route, but it leads nowhere.
    ip link add name nowhere up type bridge
    ip address add $address/24 dev nowhere
    ip route add default dev nowhere
    # Nothing listens there, so looking up a name fails at once.
    echo 'nameserver 127.0.0.1' >"$work/resolv.conf"
    mount --bind "$work/resolv.conf" /etc/resolv.conf
}

# containerd and the kubelet write to fixed places, and the kubelet changes settings of the whole kernel.
shield_machine() {
    local directory setting copy
    for directory in /run /var/lib /var/log; do
        copy=$work/machine$directory
        mkdir -p "$copy"/{upper,work}
        mount -t overlay overlay -o "lowerdir=$directory,upperdir=$copy/upper,workdir=$copy/work" $directory
    done
    for setting in /proc/sys/{vm/{overcommit_memory,panic_on_oom},kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}}}; do
        copy=$work/machine/${setting##*/}
        cat "$setting" >"$copy"
        mount --bind "$copy" "$setting"
    done
    mount --make-rshared /
}

# start SCRIPT ARGUMENT...: runs real.sh or node.sh, and shows the ends of the logs if it fails.
start() {
    timeout --foreground 180 "$here/$1" "$work/real" "${@:2}" && return
    tail -n 5 "$work"/real/*.log >&2
    echo "compare: $1 could not start its part of the cluster" >&2
    exit 1
}

# inside COMMAND...: process 1 of the namespaces. When it ends, the kernel ends all others.
inside() {
    shield_machine
    make_network
    start real.sh 6443 --bind-address 0.0.0.0 --advertise-address $address --kubelet-preferred-address-types InternalIP
    start node.sh
    export KUBECONFIG=$work/real/admin.conf
    echo "$("$PROGRAMS/kube-apiserver" --version), containerd $(containerd --version | cut -d ' ' -f 3): ready in ${SECONDS}s"
    echo "From another shell: nsenter --target $outer_pid --net env KUBECONFIG=$KUBECONFIG COMMAND"
    "$@"
}

# shellcheck disable=SC2329 # The trap calls it.
finish() {
    local first hierarchy
    trap '' INT TERM HUP
    if [ -n "$unshare_pid" ]; then
        # unshare takes process 1 with it, which is gone once all the others are.
        first=$(pgrep --parent "$unshare_pid") || :
        kill -KILL "$unshare_pid" || :
        wait "$unshare_pid" || :
        timeout 30 tail --follow --sleep-interval 0.1 --pid "$first" /dev/null || :
    fi 2>/dev/null
    for hierarchy in "${hierarchies[@]}"; do
        [ ! -d "$hierarchy$CGROUP" ] || find "$hierarchy$CGROUP" -depth -type d -delete || :
    done
    rm -rf "$work"
}

if [ $$ -eq 1 ] && [ "$1" = --inside ]; then
    work=$2 outer_pid=$3
    inside "${@:4}"
    exit
fi

work=$(mktemp -d -t kubarium-real.XXXXXX)
unshare_pid=
# A kubelet kills the pods in its control group that it does not know, so each gets its own.
export CGROUP=/${work##*/}
mapfile -t hierarchies < <(findmnt --list --noheadings --types cgroup,cgroup2 --output TARGET)
trap finish EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
for hierarchy in "${hierarchies[@]}"; do mkdir -p "$hierarchy$CGROUP"; done

# In the background, so that a signal is heard at once; but with the input and the signals of the foreground.
(exec unshare --net --mount --pid --mount-proc --kill-child \
    env --default-signal=INT,QUIT "$here/isolated.sh" --inside "$work" $BASHPID "$@") <&0 &
unshare_pid=$!
status=0
wait $unshare_pid || status=$?
unshare_pid=
exit $status
