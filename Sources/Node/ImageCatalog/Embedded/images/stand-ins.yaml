# Images that courses deploy to practise Kubernetes, not the program in them.
# ImageRow.swift explains the fields.
.agent:
  is: a stand-in that keeps running
  variants: alpine debian
  start: |
    echo '%NAME% is a stand-in in Kubarium: it keeps running and does nothing else.'
    exec pause
  bin: pause /bin/bash
  files: {/usr/lib/stand-in: '%NAME%'}
.standIn:
  is: a stand-in that answers on its ports
  variants: alpine jdk jre
  bin: /bin/bash curl
  files: {/usr/lib/stand-in: '%NAME%'}
  env: {NOTE: '%NAME% is a stand-in in Kubarium: it only answers with this line.'}
  start: echo "$NOTE"
  serves: {'*': echo "$NOTE"}
fluentd: {from: .agent, tags: 'v0.14.[0-25] v1.[0-19].[0-6]', variants: alpine debian N}
fluent/fluentd: {from: fluentd, tags: 'edge v0.14.[0-25] v1.[0-19].[0-6]'}
quay.io/fluentd_elasticsearch/fluentd: {from: .agent, tags: 'v[2-5].[0-9].[0-5]'}
registry.k8s.io/fluentd-elasticsearch: {from: .agent, tags: '1.[3-24] v2.[0-5].[0-4]'}
registry.k8s.io/fluentd-gcp: {from: .agent, tags: '1.30'}
docker.elastic.co/beats/filebeat: {from: .agent, tags: '[6-9].[0-19].[0-28]'}
flannel-io/flannel:
  from: .agent
  tags: 'v0.[20-27].[0-7]'
  is: Flannel, if its command is `flanneld`; otherwise a stand-in that keeps running
  bin: flanneld pause /bin/bash
  start: |
    echo 'flannel is a stand-in in Kubarium: the pod network is provided already.'
    exec pause
gcr.io/google-samples/xtrabackup:
  from: .agent
  tags: '1.0'
  tools: mysql
  links: {/usr/bin/ncat: xtrabackup, /usr/bin/xbstream: xtrabackup}
  files:
    /usr/bin/xtrabackup: |
      #!/bin/sh
      echo "${0##*/} is a stand-in in Kubarium: it does not copy databases." >&2
      [ "$1" = --listen ] && exec pause
fluent/fluent-bit: {from: .standIn, ports: 2020, tags: '[1-4].[0-9].[0-15]'}
traefik:
  from: .standIn
  is: serves Ingresses and Gateways if it has a flag `--providers.kubernetes...`, and is a stand-in otherwise
  tools: traefik-controller
  start: |
    case "$*" in *providers.[kK]ubernetes*) exec traefik-controller "$@" ;; esac
    echo "$NOTE"
  ports: 80 443 8080
  tags: '[1-3].[0-11].[0-34] v[1-3].[0-11].[0-34]'
haproxy: {from: .standIn, ports: 80, tags: 'lts [1-3].[0-9].[0-30]'}
envoyproxy/envoy: {from: .standIn, ports: 9901 10000, tags: 'v1.[10-36].[0-12]'}
registry: {from: .standIn, ports: 5000, tags: '2.[0-8].[0-3] 3.0.0'}
kibana: {from: .standIn, ports: 5601, tags: '[5-9].[0-19].[0-28]'}
logstash: {from: .standIn, ports: 5044 9600, tags: '[5-9].[0-19].[0-28]'}
kubernetesui/metrics-scraper: {from: .standIn, ports: 8000, tags: 'v1.0.[0-9]'}
prom/alertmanager: {from: .standIn, ports: 9093, tags: 'v0.[15-29].[0-3]'}
registry.k8s.io/kube-state-metrics/kube-state-metrics:
  from: .standIn
  ports: 8080 8081
  tags: 'v2.[0-17].[0-2]'
tomcat: {from: .standIn, ports: 8080, tags: '[7-11].[0-5].[0-112]'}
jenkins/jenkins:
  from: .standIn
  ports: 8080
  tags: 'lts 2.[60-540].[1-3]'
  passwd: ['jenkins:x:1000:1000::/var/jenkins_home:/bin/bash']
  user: jenkins
  owned: {/var/jenkins_home: jenkins 1000 755}
  volumes: /var/jenkins_home
  server: cgi-server
  steps:
    home:
      write: /var/jenkins_home/copy_reference_file.log
      says: |-
        touch: cannot touch '{path}': {error}
        Can not write to {path}. Wrong volume permissions?
    temporary:
      write: /tmp/winstone.jar
      says: 'java.io.IOException: Jenkins failed to create a temporary file in {directory}: java.io.IOException: {error}'
ghost: {from: .standIn, ports: 2368, tags: '[0-6].[0-130].[0-5]'}
drupal: {from: .standIn, ports: 80, tags: '[7-11].[0-9].[0-20]'}
nextcloud: {from: .standIn, ports: 80, tags: '[16-32].0.[0-14]'}
adminer: {from: .standIn, ports: 8080, tags: '[4-5].[0-8].[0-9]'}
phpmyadmin: {from: .standIn, ports: 80, tags: '5.[0-2].[0-4]'}
minio/minio: {from: .standIn, ports: 9000 9001}
consul: {from: .standIn, ports: 8500, tags: '1.[0-15].[0-17]'}
hashicorp/vault: {from: .standIn, ports: 8200, tags: '1.[8-21].[0-12]'}
zookeeper: {from: .standIn, ports: 2181, tags: '3.[4-9].[0-14]'}
cassandra: {from: .standIn, ports: 9042, tags: '[3-5].[0-11].[0-19]'}
influxdb: {from: .standIn, ports: 8086, tags: '[1-2].[0-11].[0-12]'}
nats: {from: .standIn, ports: 4222 8222, tags: '2.[0-12].[0-29]'}
quay.io/jetstack/cert-manager-cainjector:
  from: .agent
  tags: 'v1.[0-19].[0-5]'
quay.io/jetstack/cert-manager-webhook:
  from: .agent
  tags: 'v1.[0-19].[0-5]'
