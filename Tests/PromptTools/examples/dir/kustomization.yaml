resources: [settings.yaml]
namePrefix: my-
