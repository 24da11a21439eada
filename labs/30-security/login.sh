# sh login.sh NAME: fetches the signed certificate, and adds the user to the kubeconfig.
if [ -z "$1" ]; then echo "usage: sh login.sh NAME"; exit 2; fi
kubectl get csr $1 -o jsonpath='{.status.certificate}' | base64 -d > $1.crt
if [ ! -s $1.crt ]; then echo "There is no certificate: submit a request and approve it. Kubernetes deletes old requests."; exit 1; fi
kubectl config set-credentials $1 --client-key=$1.key --client-certificate=$1.crt --embed-certs
