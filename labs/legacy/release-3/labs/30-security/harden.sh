# Turns on encryption at rest and the audit log. The API server's pod mounts this directory.
cd /etc/kubernetes/pki
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
# A second key would make the Secrets of the first unreadable.
if grep -q encryption-provider $manifest; then echo "That is done already."; exit; fi

cat > encryption.yaml <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  # The first provider writes. identity reads what is not encrypted yet.
  providers:
  - aescbc:
      keys: [{name: key1, secret: "$(openssl rand -base64 32)"}]
  - identity: {}
END

cat > audit.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
# Metadata says who asked for what, and keeps the Secret itself out of the log.
- level: Metadata
  namespaces: [shop]
  resources: [{resources: [secrets]}]
END

for flag in encryption-provider-config=$PWD/encryption.yaml \
  audit-policy-file=$PWD/audit.yaml audit-log-path=-; do
  sed -i "s|^    - kube-apiserver$|&\n    - --$flag|" $manifest
done
until kubectl describe pod -n kube-system -l component=kube-apiserver 2>&1 | grep -q audit-log; do
  sleep 5
done
echo "The API server is back."
