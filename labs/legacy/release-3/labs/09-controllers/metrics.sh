# Prints the controller manager's metrics. Its port asks for a certificate.
client=/etc/kubernetes/pki/apiserver-kubelet-client
curl -sk --cert $client.crt --key $client.key https://127.0.0.1:10257/metrics
