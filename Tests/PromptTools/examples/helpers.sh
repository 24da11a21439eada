# shellcheck shell=bash
# Each line of corpus/examples.txt starts with these functions, in the real bash and at the prompt.
exec 2>&1

# state GET_ARGUMENT...: a row for each field, without those that the cluster fills in by itself.
state() {
    kubectl get "$@" --ignore-not-found -o json | jq -r '
        (.items // [.])[] | "\(.kind)/\(.metadata.name)" as $name
        | del(.status, .spec.nodeName, .metadata.uid, .metadata.resourceVersion, .metadata.generation,
              .metadata.creationTimestamp, .metadata.name, .kind, .apiVersion)
        | paths(type != "object" and type != "array") as $path
        | "\($name) \($path | map(tostring) | join(".")): \(getpath($path) | tojson)"' |
        grep -vE 'cni.projectcalico.org|deployment.kubernetes.io/revision' | sort
}

# on GET_ARGUMENT...: when the line ends, prints the fields that it has changed in these objects.
on() {
    watched=("$@")
    state "$@" >../before
    trap changes EXIT
}

changes() {
    state "${watched[@]}" >../after
    comm -23 ../before ../after | sed 's/^/- /'
    comm -13 ../before ../after | sed 's/^/+ /'
}

# on_config: the line works on the file `kubeconfig`, whose changes are printed when it ends.
on_config() {
    export KUBECONFIG=$PWD/kubeconfig
    cp kubeconfig ../before
    trap 'diff ../before kubeconfig' EXIT
}

# k ARGUMENT...: a kubectl that prepares, and so prints only its errors.
k() { kubectl "$@" >/dev/null; }
gone() { k delete --ignore-not-found "$@"; }
names() { kubectl get "$@" -o name; }

# manifest KIND NAME [LABEL [CONTAINER...]]: a pod or workload whose containers log 30 lines, then stay.
manifest() {
    jq -n --arg kind "$1" --arg name "$2" --arg pair "${3:-app=$2}" --arg containers "${*:4}" '
        ($pair | split("=") | {(.[0]): .[1]}) as $labels | ($labels + {of: ($kind + "-" + $name)}) as $own
        | {terminationGracePeriodSeconds: 1, automountServiceAccountToken: false,
           containers: [(if $containers == "" then "main" else $containers end) | split(" ")[] | {name: ., image: "busybox",
               env: [{name: "ME", value: .}],
               command: ["sh", "-c", "for i in $(seq 30); do echo line $i of $ME; done; sleep 3600"]}]} as $pod
        | {metadata: {labels: $own}, spec: $pod} as $template
        | {apiVersion: (if $kind == "Pod" or $kind == "ReplicationController" then "v1" else "apps/v1" end), kind: $kind,
           metadata: {name: $name, labels: $labels},
           spec: (if $kind == "Pod" then $pod
                  elif $kind == "ReplicationController" then {selector: $own, template: $template}
                  else {selector: {matchLabels: $own}, template: $template} end)}'
}

given() { manifest "$@" | k create -f -; }

# ready: waits for the pods of the namespace.
ready() { sleep 1; k wait --for=condition=Ready pods --all --timeout=50s; }

# revise KIND/NAME VALUE...: rolls out a revision for each value.
revise() {
    local value
    for value in "${@:2}"; do k set env "$1" "REVISION=$value" && k rollout status "$1"; done
}

# claims: what the token on standard input says.
claims() { cut -d. -f2 | tr _- /+ | jq -R -cS '@base64d | fromjson | .life = .exp - .iat | del(.exp, .iat, .nbf, .jti)'; }

# serving PATH COMMAND...: starts a server, asks each address that it announces for PATH, and ends it.
serving() {
    local server address
    "${@:2}" >../served 2>&1 &
    server=$!
    for _ in {1..20}; do if [ -s ../served ]; then break; else sleep 1; fi; done
    sleep 1
    # Whether there is a line for IPv6 depends on the machine.
    grep -vF '[::1]' ../served
    grep -E '^(Forwarding from|Starting to serve on)' ../served | grep -oE '127\.0\.0\.[0-9]+:[0-9]+' |
        while read -r address; do curl -s -m 5 "http://$address$1" | head -3; done
    kill $server 2>/dev/null
}
