# sh request.sh NAME: makes a key, and asks the cluster to sign a certificate for it.
if [ -z "$1" ]; then echo "usage: sh request.sh NAME"; exit 2; fi
[ -f $1.key ] || openssl genpkey -algorithm ed25519 -out $1.key
# CN becomes the user's name, O a group.
openssl req -new -key $1.key -subj /CN=$1/O=developers -out $1.csr
kubectl apply -f - <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: $1
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  request: $(base64 -w 0 $1.csr)
END
