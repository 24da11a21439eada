#!/usr/bin/env bash
# libraries.sh SHARE: copies CodeMirror and marked from Debian's packages to SHARE/kubarium/javascript,
# where PageLibraries.swift finds them, and their licences to SHARE/doc/kubarium/licences.
set -euo pipefail
umask 022
share=$1

for file in marked/marked.min.js codemirror/lib/codemirror.{js,css} codemirror/mode/yaml/yaml.js; do
    library=${file%%/*}
    if [ ! -f "/usr/share/javascript/$file" ]; then
        echo "kubarium: $library is missing; try: apt-get install libjs-$library" >&2
        exit 1
    fi
    install -D -m 644 "/usr/share/javascript/$file" "$share/kubarium/javascript/$file"
    install -D -m 644 "/usr/share/doc/libjs-$library/copyright" "$share/doc/kubarium/licences/$library-copyright"
done
