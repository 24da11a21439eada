#!/usr/bin/env bash
# Builds dist/kubarium_VERSION_ARCH.deb and dist/kubarium-VERSION-linux-ARCH.tar.xz.
# Both have the same program, which needs only the C and C++ libraries of the system.
set -euo pipefail
umask 022
cd "$(dirname "$0")/../.."

# The linker looks into this folder first, and each file there sends it to a static library.
static=$PWD/.build/static
mkdir -p "$static"
system=$(pkg-config --variable=libdir sqlite3)
echo "GROUP($system/libreadline.a $system/libtinfo.a)" >"$static/libreadline.so"
echo "GROUP($system/libsqlite3.a -lm)" >"$static/libsqlite3.so"
echo "GROUP($system/libz.a)" >"$static/libz.so"
resources=$("${SWIFT:-swift}" -print-target-info -static-stdlib | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p')
wrap=$(/usr/bin/python3 -B Scripts/package/icu-data.py "$resources/linux/lib_FoundationICU.a" "$static/icu-data.o")
Scripts/build.sh release --product kubarium-server -Xlinker "-L$static" -Xlinker "$static/icu-data.o" -Xlinker "$wrap"

version=$(.build/release/kubarium-server --version)
architecture=$(dpkg --print-architecture)
depends=$(Scripts/package/depends.sh .build/release/kubarium-server)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tree=$work/kubarium-$version
Scripts/package/install.sh "$tree"
Scripts/package/licences.sh "$tree/share/doc/kubarium"

mkdir -p dist
rm -f dist/kubarium_*.deb dist/kubarium-*.tar.xz
tar -C "$work" --owner=0 --group=0 --sort=name -I 'xz -T0' \
    -cf "dist/kubarium-$version-linux-$architecture.tar.xz" "kubarium-$version"

mkdir -p "$work/deb/DEBIAN"
mv "$tree" "$work/deb/usr"
mv "$work/deb/usr/share/zsh/"{site-functions,vendor-completions}
cat >"$work/deb/DEBIAN/control" <<END
Package: kubarium
Version: $version
Architecture: $architecture
Maintainer: ${DEBFULLNAME:-The Kubarium authors}${DEBEMAIL:+ <$DEBEMAIL>}
Section: education
Priority: optional
Installed-Size: $(du -sk "$work/deb/usr" | cut -f1)
Depends: $depends
Description: simulated Kubernetes cluster with labs
 Kubarium runs a whole Kubernetes cluster in one process and opens a shell on
 its master. It needs no containers, no root and no network.
END
dpkg-deb --root-owner-group -Zxz --build "$work/deb" dist >/dev/null
Scripts/package/sizes.sh "$work/deb/usr" dist/kubarium_*.deb dist/kubarium-*.tar.xz
