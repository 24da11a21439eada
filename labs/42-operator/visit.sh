# sh visit.sh [OPTIONS]: requests https://shop.example from the Service shop. --resolve stands in for DNS.
ip=$(kubectl get service shop -o 'jsonpath={.spec.clusterIP}') || exit
curl -sS -m 5 --resolve shop.example:443:$ip "$@" https://shop.example
