#!/bin/bash
set -euo pipefail

secret=$(kubectl -n payroll get secret portal -o json)
[[ $(jq -r .type <<< "$secret") == kubernetes.io/tls ]]
subject=$(jq -r '.data["tls.crt"] | @base64d' <<< "$secret" | openssl x509 -noout -subject)
pattern='CN ?= ?([a-z.]+)'
[[ $subject =~ $pattern ]]
echo "The certificate is for ${BASH_REMATCH[1]}"
[[ ${BASH_REMATCH[1]} == payroll.example.com ]]
