# sh visit.sh URL [OPTIONS]: runs curl against the controller's Service. --resolve stands in for DNS.
ip=$(kubectl get service -n nginx-gateway nginx-gateway -o 'jsonpath={.spec.clusterIP}') || exit
[ -f tls.crt ] && set -- --cacert tls.crt "$@"
curl -sS -m 5 --resolve shop.example:80:$ip --resolve shop.example:443:$ip "$@"
