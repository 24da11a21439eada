# The images of Kubernetes' own tests and documentation.
# ImageRow.swift explains the fields.
registry.k8s.io/pause:
  is: waits
  base: scratch
  mb: 0.320368
  tags: '0.8.0 1.0 2.0 3.[0-10].1 3.10.2'
  bin: /pause
  entrypoint: /pause
  user: '65535:65535'
registry.k8s.io/pause-amd64: {from: registry.k8s.io/pause}
kubernetes/pause: {from: registry.k8s.io/pause}
registry.k8s.io/busybox: {from: busybox}
registry.k8s.io/ubuntu-slim: {from: ubuntu, tags: '0.[1-14]'}
registry.k8s.io/build-image/debian-base:
  from: debian
  mb: 36.7
  tags: 'bookworm-v1.0.[0-6]'
registry.k8s.io/e2e-test-images/busybox: {from: busybox, variants: 'N'}
registry.k8s.io/e2e-test-images/nginx: {from: nginx, mb: 48, variants: 'N'}
registry.k8s.io/e2e-test-images/httpd: {from: httpd, mb: 41, variants: 'N'}
registry.k8s.io/e2e-test-images/nautilus:
  from: registry.k8s.io/e2e-test-images/agnhost
  is: serves /data.json
  tags: 1.[0-8]
  cmd: test-webserver
  ports: 80
  files: {/data.json: "{\n  \"image\": \"%NAME%.jpg\"\n}\n"}
registry.k8s.io/e2e-test-images/kitten: {from: registry.k8s.io/e2e-test-images/nautilus}
registry.k8s.io/e2e-test-images/nonroot:
  is: prints its user
  base: busybox
  mb: 17
  tags: '1.[0-5]'
  cmd: id -u
  user: 1234
registry.k8s.io/e2e-test-images/nonewprivs:
  is: prints its effective user
  base: scratch
  mb: 7
  tags: '1.[0-4]'
  bin: /nnp
  setuid: /nnp
  entrypoint: /nnp
registry.k8s.io/e2e-test-images/jessie-dnsutils:
  is: dig and nslookup
  base: debian
  mb: 112
  tags: '1.[0-7]'
  bin: curl dig getent
  cmd: sleep infinity
registry.k8s.io/e2e-test-images/dnsutils:
  from: registry.k8s.io/e2e-test-images/jessie-dnsutils
registry.k8s.io/e2e-test-images/glibc-dns-testing:
  from: registry.k8s.io/e2e-test-images/jessie-dnsutils
  tags: 2.0.0
registry.k8s.io/e2e-test-images/perl: {from: perl, tags: '5.26'}
registry.k8s.io/e2e-test-images/volume/nfs:
  from: itsthenetwork/nfs-server-alpine
  tags: '1.[0-6].0'
registry.k8s.io/e2e-test-images/resource-consumer: {from: .standIn, tags: '1.[9-14]', ports: 8080}
registry.k8s.io/e2e-test-images/ipc-utils: {from: .agent, tags: '1.[2-4]'}
registry.k8s.io/sig-storage/nfs-provisioner: {from: .agent, tags: 'v4.0.[0-8]'}
registry.k8s.io/e2e-test-images/agnhost:
  is: the servers of the conformance tests
  mb: 53
  tags: 2.[62-70].[1-3] 2.[2-70].0
  bin: /agnhost /agnhost-2=agnhost /coredns=hosts-dns /bin/bash curl dig getent
  passwd: ['user-defined-in-image:x:1000:1000::/home/user-defined-in-image:/bin/sh']
  group:
  - 'user-defined-in-image:x:1000:'
  - 'group-defined-in-image:x:50000:user-defined-in-image'
  certificate: /localhost
  entrypoint: /agnhost
  cmd: pause
registry.k8s.io/e2e-test-images/sample-apiserver:
  is: an extension API server
  base: scratch
  mb: 24.5
  tags: 1.17.7 1.29.2 1.33.8
  bin: /kube-sample-apiserver
  entrypoint: /kube-sample-apiserver
registry.k8s.io/echoserver:
  is: shows the request
  tags: 1.[0-10] 2.[1-5]
  bin: /bin/bash curl
  ports: 8080
  serves:
    '*': |
      echo "Hostname: $HOSTNAME"
      echo "client_address=$REMOTE_ADDR"
      echo "method=$REQUEST_METHOD"
      echo "real path=$REQUEST_URI"
      env | sed -n 's/^HTTP_//p'
      cat
registry.k8s.io/e2e-test-images/echoserver: {from: registry.k8s.io/echoserver}
registry.k8s.io/serve_hostname:
  is: answers with its name
  tags: '1.1 v1.[4-6]'
  ports: 9376
  serves: {'*': echo "$HOSTNAME"}
registry.k8s.io/liveness:
  is: fails /healthz after ten seconds
  ports: 8080
  links: {/server: /usr/local/bin/start}
  serves: {/healthz: '[ "$UPTIME" -lt 10 ] && echo ok'}
registry.k8s.io/goproxy: {from: .standIn, tags: '0.1', ports: 8080}
registry.k8s.io/defaultbackend:
  is: answers 404
  tags: '1.[0-5]'
  ports: 8080
  serves: {/healthz: echo ok}
registry.k8s.io/hpa-example:
  is: computes for each request
  mb: 11.5
  ports: 80
  bin: /usr/local/bin/apache2-foreground=hpa-example
  entrypoint: /usr/local/bin/apache2-foreground
gcr.io/google-samples/hello-app:
  is: greets with its version
  mb: 11.5
  tags: 1.0 2.0
  ports: 8080
  bin: /hello-app=hello-app-1
  when: {'2.0': {bin: /hello-app=hello-app-2}}
  entrypoint: /hello-app
gcr.io/google-samples/kubernetes-bootcamp:
  is: greets with its version
  mb: 11.5
  tags: v1 v2
  ports: 8080
  bin: /usr/local/bin/node=bootcamp-1
  tools: /bin/bash curl
  when: {v2: {bin: /usr/local/bin/node=bootcamp-2}}
  files: {/server.js: "// Kubarium runs no JavaScript. A built-in program answers at port 8080 in place of this file.\n"}
  entrypoint: /usr/local/bin/node
jocatalin/kubernetes-bootcamp: {from: gcr.io/google-samples/kubernetes-bootcamp}
gcr.io/google-samples/node-hello:
  is: greets
  mb: 11.5
  tags: '1.0'
  ports: 8080
  bin: /usr/local/bin/node=node-hello /bin/bash
  entrypoint: /usr/local/bin/node
gcr.io/google-samples/hello-go-gke: {from: .greeter, tags: '1.0', ports: 80}
gcr.io/google-samples/hello-frontend:
  is: asks the Service hello
  tags: '1.0'
  ports: 80
  serves: {'*': 'wget -qO- http://hello'}
