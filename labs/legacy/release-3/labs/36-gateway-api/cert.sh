# Makes a key and a self-signed certificate, once.
[ -f tls.crt ] || openssl req -x509 -newkey ed25519 -nodes -keyout tls.key -out tls.crt \
  -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
openssl x509 -in tls.crt -noout -subject
