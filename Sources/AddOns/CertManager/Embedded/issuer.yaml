apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: %PLURAL%.cert-manager.io
  labels: {app: cert-manager, app.kubernetes.io/name: cert-manager}
spec:
  group: cert-manager.io
  scope: %SCOPE%
  names: {kind: %KIND%, plural: %PLURAL%, shortNames: [%SHORT%], categories: [cert-manager]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Status, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: Signs certificates. An Issuer serves its own namespace, and a ClusterIssuer serves all namespaces.
        required: [spec]
        properties:
          spec:
            type: object
            description: How it signs. Set exactly one field.
            x-kubernetes-validations:
            - rule: '[has(self.acme), has(self.ca), has(self.selfSigned), has(self.vault), has(self.venafi)].filter(set, set).size() == 1'
              message: exactly one issuer type must be configured
            properties:
              selfSigned:
                type: object
                description: Signs each certificate with its own key. Use it to make the root of a CA.
                properties:
                  crlDistributionPoints: {type: array, items: {type: string}, description: Not simulated.}
              ca:
                type: object
                description: Signs with the key and the certificate of a CA, which are in a Secret.
                required: [secretName]
                properties:
                  secretName:
                    type: string
                    description: The Secret with tls.crt and tls.key. It must be in the Issuer's namespace, or for a ClusterIssuer in cert-manager's.
                  crlDistributionPoints: {type: array, items: {type: string}, description: Not simulated.}
                  issuingCertificateURLs: {type: array, items: {type: string}, description: Not simulated.}
                  ocspServers: {type: array, items: {type: string}, description: Not simulated.}
              acme: {type: object, x-kubernetes-preserve-unknown-fields: true, description: Asks an ACME server. Not simulated.}
              vault: {type: object, x-kubernetes-preserve-unknown-fields: true, description: Asks Vault. Not simulated.}
              venafi: {type: object, x-kubernetes-preserve-unknown-fields: true, description: Asks Venafi. Not simulated.}
          status:
            type: object
            description: Whether it can sign.
            properties:
              conditions: %CONDITIONS%
