#!/usr/bin/env bash
# xterm.sh SHARE [SYSTEM]: copies xterm.js from Debian's packages to SHARE/kubarium/xterm, where
# `kubarium class` finds it, and its licence to SHARE/doc/kubarium/licences.
# SYSTEM is the folder in which the packages are installed or unpacked; / by default.
set -euo pipefail
umask 022
share=$(realpath -m "$1")
debian=${2:-}/usr/share
target=$share/kubarium/xterm

if [ ! -f "$debian/nodejs/xterm/lib/xterm.js" ] || [ ! -f "$debian/javascript/xterm/xterm.css" ]; then
    echo "kubarium: xterm.js is missing; try: apt-get install libjs-xterm node-xterm" >&2
    exit 1
fi
install -D -m 644 "$debian/doc/node-xterm/copyright" "$share/doc/kubarium/licences/xterm.js-copyright"
# An earlier installation may have the modules of another version.
rm -rf "$target"
install -D -m 644 "$debian/javascript/xterm/xterm.css" "$target/xterm.css"
cd "$debian/nodejs/xterm"
find -L lib -name '*.js' ! -name '*.test.js' -exec cp --parents --no-preserve=mode -t "$target" {} +
