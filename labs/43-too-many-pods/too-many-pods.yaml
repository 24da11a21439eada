actors: [replicaset]
without: [expectations, own-writes]
resources: [replicasets, pods]
setup: |
  kubectl create -f - <<'END'
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web}
  spec:
    replicas: 0
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: web, image: nginx}]}
  END
  sleep 1
opening:
  - kubectl scale replicaset web --replicas=1
  - step replicaset hear replicasets
rules:
  - text: {en: Never more pods than wanted, zh: Pod 从不多于需要的数量}
    when: always
    facts:
      wanted: '.replicasets[] | select(.metadata.name == "web") | .spec.replicas'
      pods: '[.pods[] | select(.metadata.labels.app == "web")] | length'
    holds: $pods <= $wanted
    finding:
      en: 'web wants {wanted} pod, and has {pods}'
      zh: 'web 需要 {wanted} 个 Pod，现有 {pods} 个'
solution:
  - step replicaset
  - step replicaset
  - step replicaset
  - step replicaset hear replicasets
  - step replicaset
  - step replicaset
isShortest: true
