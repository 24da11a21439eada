#!/usr/bin/env bash
# build.sh debug|release [options of swift build]: builds, and tells how far it is.
# The compiler's own output is shown only if the build fails.
set -euo pipefail
cd "$(dirname "$0")/.."
swift=${SWIFT:-swift}
mode=$1
shift

options=(-c "$mode" --explicit-target-dependency-import-check error --disable-index-store)
level=-O0
if [ "$mode" = release ]; then
    options+=(--static-swift-stdlib -debug-info-format none)
    level=-O2
fi

# BoringSSL has hundreds of small C++ files, and most of their time goes into reading the standard
# library's headers. Those are compiled once here, and again when the compiler or they have changed.
resources=$("$swift" -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p')
cxx=("${CC:-$resources/../../bin/clang}" -std=c++17 "$level" -fblocks -fPIC)
header=$PWD/.build/standard-$mode.h
mkdir -p .build
is_usable() { "${cxx[@]}" -include-pch "$header.pch" -fsyntax-only -x c++ /dev/null 2>/dev/null; }
if ! is_usable; then
    printf '#include <%s>\n' algorithm array atomic memory string_view type_traits utility >"$header"
    "${cxx[@]}" -x c++-header -fpch-instantiate-templates "$header" -o "$header.pch" 2>/dev/null || true
fi
if is_usable; then options+=(-Xcxx -include-pch -Xcxx "$header.pch"); fi

product=kubariumPackageTests
if [ "${1:-}" = --product ]; then product=$2; fi
log=$(mktemp)
trap 'rm -f "$log"' EXIT
if ! "$swift" build "${options[@]}" "$@" </dev/null 2>&1 | tee "$log" | Scripts/progress.sh ".build/$mode.yaml" "$product"; then
    grep -E 'error:|fatal' "$log" >&2 || tail -40 "$log" >&2
    exit 1
fi
