#!/bin/sh
# TLS libraries against the API's port and etcd's: tls.sh KUBECTL PYTHON, a Python that has grpcio
#
# Node, Java, .NET 10 and Chromium (with certutil) are tried where they are installed.
# $ETCD_PORT and $ETCD_FILES are those of `serve`.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
. "$here/checks.sh"
kubectl=$1
python=$2
server=$(sed -n 's/^ *server: //p' "$KUBECONFIG")
# pem FIELD FILE: a field of the kubeconfig as a file.
pem() { sed -n "s/^ *$1-data: //p" "$KUBECONFIG" | base64 -d >"$work/$2"; }
pem certificate-authority tls-ca.crt
pem client-certificate tls-admin.crt
pem client-key tls-admin.key
export server

# hello CA ARGUMENTS...: what OpenSSL says of the server's certificate.
hello() {
    ca=$1
    shift
    openssl s_client -connect "${server#https://}" -CAfile "$ca" -x509_strict \
        -verify_return_error "$@" </dev/null
}
expect 'Verify return code: 0' hello "$work/tls-ca.crt"
expect 'Acceptable client certificate CA names' hello "$work/tls-ca.crt"
# What browsers and gRPC's C core offer: no Ed25519.
expect 'Verify return code: 0' hello "$work/tls-ca.crt" -sigalgs \
    'ECDSA+SHA256:RSA-PSS+SHA256:RSA+SHA256:ECDSA+SHA384:RSA-PSS+SHA384:RSA+SHA384'
# The authority that pods have: the server sends what leads to it.
"$kubectl" get configmap kube-root-ca.crt -o 'jsonpath={.data.ca\.crt}' >"$work/tls-pod.crt"
expect 'Verify return code: 0' hello "$work/tls-pod.crt"

expect '"minor"' "$python" "$here/tls.py" https
expect 'a value' "$python" "$here/tls.py" etcd
page() {
    path=$1
    shift
    curl -sS --cacert "$ETCD_FILES/etcd-ca.crt" --cert "$ETCD_FILES/etcd-client.crt" \
        --key "$ETCD_FILES/etcd-client.key" "https://127.0.0.1:$ETCD_PORT$path" "$@"
}
expect '"health":"true"' page /health
expect '"revision"' page /v3/kv/put -d '{"key":"YQ==","value":"Yg=="}'
expect '"value":"Yg=="' page /v3/kv/range -d '{"key":"YQ=="}'
if command -v node >/dev/null; then expect '"minor"' node "$here/tls.js"; fi
if command -v java >/dev/null; then expect '"minor"' java "$here/Tls.java"; fi
# fabric8 reads a key as RSA unless it has this header.
expect '' grep 'BEGIN EC PRIVATE KEY' "$work/tls-admin.key"
if command -v dotnet >/dev/null; then
    expect '"minor"' env DOTNET_CLI_TELEMETRY_OPTOUT=1 dotnet run "$here/Tls.cs"
fi
if command -v chromium >/dev/null && command -v certutil >/dev/null; then
    trust=$work/browser/.pki/nssdb
    mkdir -p "$trust"
    certutil -d "sql:$trust" -N --empty-password
    certutil -d "sql:$trust" -A -t C,, -n kubarium -i "$work/tls-ca.crt"
    expect '"minor"' env HOME="$work/browser" timeout 120 \
        chromium --headless --no-sandbox --disable-background-networking --dump-dom "$server/version"
fi
exit $failed
