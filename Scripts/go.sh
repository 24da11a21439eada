# For the scripts that build something in Go; read with `.`, then `go` is there.
#
# Go and Kubernetes' libraries come from Debian unstable, whose version is Kubernetes' newest. They stay,
# with what is built, in $go_home (3 GB; nothing is installed).
go_home=${XDG_CACHE_HOME:-$HOME/.cache}/kubarium-go

# fetch_go: takes the packages, and those that they need, apart below $go_home/debian.
fetch_go() {
    echo "fetching Go and Kubernetes' libraries from Debian"
    rm -rf "$go_home"
    mkdir -p "$go_home/debian/usr" "$go_home/lists/partial" "$go_home/archives/partial" \
        "$go_home/empty"
    touch "$go_home/status"
    key=/usr/share/keyrings/debian-archive-keyring.gpg
    mirror=$("$(dirname "$0")/debian-mirror.sh")
    echo "deb [signed-by=$key] $mirror unstable main" >"$go_home/sources.list"
    cat >"$go_home/apt.conf" <<END
Dir::State "$go_home";
Dir::State::status "$go_home/status";
Dir::Cache "$go_home";
Dir::Etc::sourcelist "$go_home/sources.list";
Dir::Etc::sourceparts "$go_home/empty";
APT::Install-Recommends "false";
APT::Sandbox::User "root";
Acquire::Check-Valid-Until "false";
END
    APT_CONFIG=$go_home/apt.conf apt-get update -qq
    APT_CONFIG=$go_home/apt.conf apt-get install -qq --download-only \
        golang-go golang-k8s-client-go-dev golang-k8s-apiextensions-apiserver-dev >/dev/null
    for package in "$go_home"/archives/golang-*.deb; do
        dpkg-deb -x "$package" "$go_home/debian"
    done
    rm -r "$go_home/archives" "$go_home/lists"
    touch "$go_home/done"
}
[ -e "$go_home/done" ] || fetch_go

go() {
    (
        GOROOT=$(echo "$go_home"/debian/usr/lib/go-1.*)
        export GOROOT GOPATH="$go_home/debian/usr/share/gocode" GOCACHE="$go_home/built"
        export GO111MODULE=off CGO_ENABLED=0
        "$GOROOT/bin/go" "$@"
    )
}
