apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: websites.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    plural: websites
    singular: website
    kind: Website
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: A website that is served from a Git repository.
        properties:
          spec:
            type: object
            description: What is served.
            required: ["gitRepo"]
            properties:
              gitRepo:
                type: string
                description: Where the pages come from.
