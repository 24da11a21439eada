# sh visit.sh URL: runs curl on the customer's machine. --resolve stands in for DNS.
ssh server7-node3 curl -sSk -m 5 \
  --resolve shop.example:80:192.168.2.240 --resolve shop.example:443:192.168.2.240 "$@"
