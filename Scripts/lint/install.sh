#!/usr/bin/env bash
# install.sh: installs the tools of linters.txt for this user, unless they are there already.
# install.sh --where: only prints their folder.
set -euo pipefail
mapfile -t packages < <(grep -v '^#' "$(dirname "$0")/linters.txt")
# Each set of versions has its own folder, so two clones at different commits do not disturb each other.
folder=${XDG_CACHE_HOME:-$HOME/.cache}/kubarium-linters/$(cksum <<<"${packages[*]}" | cut -d' ' -f1)

if [ "${1:-}" = --where ]; then
    echo "$folder"
elif [ ! -e "$folder/done" ]; then
    if ! command -v micromamba >/dev/null; then
        echo "kubarium: micromamba installs the linters; get it from" \
            "https://github.com/mamba-org/micromamba-releases and put it on your PATH." >&2
        exit 1
    fi
    echo "installing ${packages[*]}"
    rm -rf "$folder"
    micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "${packages[@]}"
    touch "$folder/done"
fi
