# The small servers of books and courses.
# ImageRow.swift explains the fields.
luksa/kubia:
  is: answers with its name; v3 fails from the fifth request
  base: debian
  mb: 261.5
  tags: 1.0 v[1-4]
  bin: /usr/local/bin/node=kubia-%TAG%
  when: {latest: &plain {bin: /usr/local/bin/node=%NAME%}, '1.0': *plain, '': *plain}
  tools: curl
  files: {/app.js: "// What runs is Kubarium's program %NAME%.\n"}
  dirs: /var/data
  entrypoint: node app.js
  ports: 8080
luksa/kubia-unhealthy: {from: luksa/kubia, is: fails after five requests, tags: latest}
luksa/kubia-pet: {from: luksa/kubia, is: keeps what is posted, tags: latest}
luksa/batch-job:
  is: works for two minutes
  base: busybox
  mb: 0.705
  entrypoint:
  - /bin/sh
  - -c
  - echo "$(date) Batch job starting"; sleep 120; echo "$(date) Finished succesfully"
luksa/fortune:
  is: writes a saying to a file at intervals
  base: debian
  mb: 52
  tags: args env
  bin: /usr/games/fortune
  entrypoint: /bin/fortuneloop.sh
  files:
    /bin/fortuneloop.sh: |
      #!/bin/bash
      interval=${1:-${INTERVAL:-10}}
      echo "Configured to generate new fortune every $interval seconds"
      mkdir -p /var/htdocs
      while :; do
        echo "$(date) Writing fortune to /var/htdocs/index.html"
        /usr/games/fortune > /var/htdocs/index.html
        sleep "$interval"
      done
luksa/kubectl-proxy:
  is: a proxy to the API server for its pod
  mb: 29.712
  tags: 1.6.2
  bin: /kubectl
  entrypoint: /kubectl-proxy.sh
  files:
    /kubectl-proxy.sh: |
      #!/bin/sh
      account=/var/run/secrets/kubernetes.io/serviceaccount
      exec /kubectl proxy --server="https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT" \
        --certificate-authority="$account/ca.crt" --token="$(cat $account/token)" \
        --accept-paths='^.*'
luksa/kiada:
  from: .greeter
  is: greets, and asks $QUOTE_URL and $QUIZ_URL
  tags: 0.[1-9]
  start: '[ "$1" != --listen-port ] || PORT=$2'
  serves:
    /healthz*: echo ok
    '*': |
      echo "Kiada %VERSION% in pod ${POD_NAME:-$HOSTNAME} on node ${NODE_NAME:-unknown}."
      echo "Client IP: $REMOTE_ADDR. $INITIAL_STATUS_MESSAGE"
      for url in $QUOTE_URL ${QUIZ_URL:+$QUIZ_URL/questions/random}; do
        wget -qO- -T 2 "$url" || true
      done
luksa/kiada-ssl-proxy:
  is: passes HTTPS on to port 8080 of its pod
  tags: '0.1'
  ports: 8443 9901
  serves:
    /ready: 'if [ -e /tmp/failed ]; then echo "Status: 503"; else echo LIVE; fi'
    /healthcheck/fail: touch /tmp/failed
    /healthcheck/ok: rm -f /tmp/failed
    '*': wget -qO- "http://127.0.0.1:8080$REQUEST_URI"
luksa/quote-writer:
  is: writes a saying to a file every minute
  tags: '0.1'
  bin: fortune
  dirs: /var/local/output
  start: while :; do fortune > /var/local/output/quote; sleep 60; done
luksa/quiz-api:
  is: reads questions from the MongoDB of its pod
  tags: 0.[1-2]
  bin: mongosh
  ports: 8080
  serves:
    /: echo "This is the quiz service in pod $HOSTNAME"
    /healthz*: mongosh --eval 'db.adminCommand("ping")'
    /questions/*: mongosh kiada --eval 'db.questions.findOne()'
luksa/quiz-initdb-script-installer:
  is: leaves a script for MongoDB in /initdb.d
  tags: '0.1'
  dirs: /initdb.d
  start: |
    echo 'use kiada; db.questions.insertOne({text: "What restarts a container?"})' \
      > /initdb.d/insert-questions.js
luksa/init-demo:
  is: works for five seconds
  tags: '0.1'
  start: echo Initialization started; sleep 5; echo Initialization complete
luksa/network-connectivity-checker:
  is: checks that names resolve
  tags: '0.1'
  start: nslookup kubernetes.default.svc.cluster.local
quay.io/openshiftlabs/simpleservice:
  is: /info, /env, and /health after $HEALTH_MIN ms
  base: debian
  tags: 0.[4-5].0
  bin: curl jq
  ports: 9876
  serves:
    /health: |
      sleep $(( (${HEALTH_MIN:-0} + ${HEALTH_MAX:-0}) / 2000 )); echo '{"healthy": true}'
    /env: 'jq -nc "{env: env}"'
    /info|/endpoint0: |
      jq -nc 'env | {host: .HTTP_HOST, from: .REMOTE_ADDR,
        version: (.SIMPLE_SERVICE_VERSION // "%VERSION%")}'
mhausenblas/simpleservice: {from: quay.io/openshiftlabs/simpleservice}
gcr.io/kuar-demo/kuard-amd64:
  from: .greeter
  tags: 'blue green purple [1-3]'
  links: {/kuard: /usr/local/bin/start}
  serves: {/env/api: env}
quay.io/rhdevelopers/myboot:
  from: .greeter
  is: greets and counts; /misbehave and /shot fail its probes
  tags: v[1-4]
  serves:
    /: echo "${GREETING:-Aloha} from Spring Boot %VERSION%! $REQUEST_COUNT on $HOSTNAME"
    /health: '[ ! -e /tmp/misbehave ]'
    /alive: '[ ! -e /tmp/shot ]'
    /misbehave|/shot: touch "/tmp$PATH_INFO"
    /behave|/reborn: rm -f /tmp/misbehave /tmp/shot
kodekloud/webapp-color:
  is: shows $APP_COLOR or --color
  tags: v[1-3]
  ports: 8080
  start: '[ "$1" != --color ] || export APP_COLOR=$2'
  serves: {'*': 'echo "<h1>Hello from $HOSTNAME!</h1> color: ${APP_COLOR:-blue} %TAG%"'}
kodekloud/webapp-delayed-start:
  from: .greeter
  is: starts after $APP_START_DELAY seconds
  start: 'sleep "${APP_START_DELAY:-0}"'
kodekloud/webapp-mysql:
  is: logs in to the MySQL at $DB_Host
  bin: mysql
  ports: 8080
  serves:
    '*': |
      result=$(MYSQL_PWD=$DB_Password mysql -h "${DB_Host:-localhost}" \
        -u "${DB_User:-root}" -e 'select 1' 2>&1) && echo SUCCESS || echo "FAILED: $result"
      echo "DB_Host=$DB_Host DB_User=$DB_User on $HOSTNAME"
kodekloud/webapp-conntest:
  is: tries to connect to /?host=NAME&port=N
  tags: web
  ports: 8080
  serves:
    '*': |
      if [ -z "$FORM_host" ]; then echo 'Connectivity test: ask for /?host=NAME&port=N'
      elif nc -z -w 2 "$FORM_host" "${FORM_port:-80}"; then echo Success
      else echo Failed; fi
kodekloud/event-simulator:
  is: logs to /log/app.log
  dirs: /log
  start: while sleep 2; do echo "$(date) USER$((RANDOM % 5)) logged in"; done | tee /log/app.log
kodekloud/throw-dice:
  is: succeeds one time in six
  start: 'n=$((RANDOM % 6 + 1)); echo $n; [ $n = 6 ]'
kiamol/ch03-sleep: {from: .toolbox, cmd: sleep infinity}
jpetazzo/clock: {is: prints the time, start: while date; do sleep 1; done}
jpetazzo/httpenv: {is: shows its variables, bin: jq, ports: 8888, serves: {'*': jq -nc env}}
bretfisher/httpenv: {from: jpetazzo/httpenv}
k8spatterns/random-generator:
  is: answers with a number
  tags: '[1-2].0'
  bin: curl
  ports: 8080
  serves: {'*': echo "$RANDOM"}
datawire/quote:
  is: answers with a saying
  tags: '0.[1-5].[0-1]'
  bin: fortune
  ports: 8080
  serves: {'*': fortune}
eficode-academy/quotes-flask-backend: {from: datawire/quote, tags: release, ports: 5000}
eficode-academy/quotes-flask-frontend:
  is: asks $BACKEND_HOST for a saying
  tags: release
  ports: 5000
  serves:
    '*': wget -qO- -T 1 "$BACKEND_HOST:${BACKEND_PORT:-5000}" || echo no backend
traefik/whoami:
  is: shows the request
  mb: 11.5
  tags: 'v1.[0-11].[0-4]'
  ports: 80
  bin: /whoami=whoami-server
  entrypoint: /whoami
containous/whoami: {from: traefik/whoami}
hashicorp/http-echo:
  is: answers with -text
  mb: 11.5
  tags: '0.2.[0-3] 1.0.0'
  ports: 5678
  bin: /http-echo
  entrypoint: /http-echo
kennethreitz/httpbin:
  from: registry.k8s.io/echoserver
  is: shows the request; /status/N and /delay/N
  tags: latest
  ports: 80
  serves: {/status/*: 'echo "Status: ${PATH_INFO##*/}"', /delay/*: 'sleep "${PATH_INFO##*/}"'}
mccutchen/go-httpbin: {from: kennethreitz/httpbin, ports: 8080, tags: 'v2.[0-15].[0-4]'}
kicbase/echo-server: {from: registry.k8s.io/echoserver, tags: '1.0'}
ealen/echo-server: {from: registry.k8s.io/echoserver, ports: 80, tags: '0.[1-9].[0-12]'}
jmalloc/echo-server: {from: registry.k8s.io/echoserver, tags: 'v0.3.[0-7]'}
mendhak/http-https-echo:
  from: registry.k8s.io/echoserver
  ports: 8080 8443
  tags: '[15-38]'
.greeter:
  is: greets with its name and tag
  bin: /bin/bash curl
  ports: 8080
  serves: {'*': 'echo "${MESSAGE:-Hello World} from %NAME%:%TAG% on $HOSTNAME"'}
# The real image is built on nginx, so it takes nginx's steps at its start.
.nginxGreeter:
  from: nginx
  is: greets with its name and tag
  mb: 20
  tags: latest
  variants: ''
  cmd: start
  server: cgi-server
  serves: {'*': 'echo "${MESSAGE:-Hello World} from %NAME%:%TAG% on $HOSTNAME"'}
bmuschko/nodejs-hello-world: {from: .greeter, ports: 3000, tags: '1.0.0'}
bmuschko/nodejs-business-app: {from: .greeter, tags: '1.0.0'}
bmuschko/web-app: {from: .greeter, ports: 3000, tags: '1.0.[0-1]'}
nigelpoulton/k8sbook:
  from: .greeter
  tags: 'edge text-dev text-prod shield-ingress hydra-ingress [1-2].0'
nigelpoulton/getting-started-k8s: {from: .greeter, tags: '[1-2].0'}
nigelpoulton/qsk-book: {from: .greeter, tags: '1.[0-1]'}
nigelpoulton/pluralsight-docker-ci: {from: .greeter, tags: 'edge'}
kodekloud/simple-webapp: {from: .greeter, tags: 'red blue green'}
kodekloud/ecommerce: {from: .greeter, tags: 'apparels video food 404'}
paulbouwer/hello-kubernetes: {from: .greeter, tags: '1.[0-10].[0-1]'}
nginxdemos/hello: {from: .nginxGreeter, tags: 'plain-text 0.[1-4]'}
nginxdemos/nginx-hello: {from: .greeter, tags: 'plain-text'}
rancher/hello-world: {from: .greeter, ports: 80, tags: 'v0.1.[0-2]'}
tutum/hello-world: {from: .greeter, ports: 80}
dockercloud/hello-world: {from: .greeter, ports: 80}
crccheck/hello-world: {from: .greeter, ports: 8000}
openshift/hello-openshift: {from: .greeter}
docker/getting-started: {from: .nginxGreeter}
dockersamples/static-site: {from: .nginxGreeter}
dgkanatsios/simpleapp: {from: .greeter}
jpetazzo/color: {from: .greeter, ports: 80}
wardviaene/k8s-demo: {from: .greeter, ports: 3000, tags: '2'}
stacksimplify/kubenginx: {from: .nginxGreeter, tags: '[1-4].0.0'}
ikubernetes/myapp: {from: .nginxGreeter, tags: 'v[1-4]'}
ikubernetes/demoapp: {from: .greeter, ports: 80, tags: 'v1.[0-2]'}
kiamol/ch02-hello-kiamol: {from: .greeter, ports: 80}
argoproj/rollouts-demo: {from: .greeter, tags: 'blue green yellow red purple orange'}
stefanprodan/podinfo:
  from: .greeter
  ports: 9898
  tags: '[3-6].[0-9].[0-6]'
  passwd: ['app:x:100:101::/home/app:/sbin/nologin']
  user: app
  workdir: /home/app
  cmd: /home/app/podinfo
  files:
    /home/app/podinfo: |
      #!/bin/sh
      port=${PODINFO_PORT:-9898} metrics=
      set -- $(echo " $*" | tr = ' ')
      while [ $# -gt 0 ]; do
        case "$1 $2" in
        '--port '*) port=$2 ;;
        '--port-metrics '*) metrics=${2#0} ;;
        '--grpc-port '*) echo 'podinfo: gRPC is not supported by Kubarium; only HTTP is served' >&2 ;;
        '--level '*|'--grpc-service-name '*|'--cert-path '*|*' false') ;;
        *) echo "podinfo: $1 is not supported by Kubarium" >&2; exit 2 ;;
        esac
        shift 2 || break
      done
      exec cgi-server /usr/local/bin/serve $port $metrics
    /usr/local/bin/podcli: |
      #!/bin/sh
      [ "$1 $2" = 'check http' ] && exec curl -fsS -o /dev/null "$3"
      echo "podcli: $1 $2 is not supported by Kubarium" >&2
      exit 2
mcr.microsoft.com/azuredocs/aks-helloworld: {from: .greeter, ports: 80, tags: 'v1'}
quay.io/rhdevelopers/quarkus-demo: {from: .greeter, tags: 'v1'}
quay.io/rhdevelopers/mynode: {from: .greeter, ports: 8000, tags: 'v1'}
quay.io/rhdevelopers/mygo: {from: .greeter, ports: 8000, tags: 'v1'}
quay.io/rhdevelopers/mypython: {from: .greeter, ports: 8000, tags: 'v1'}
katacoda/docker-http-server: {from: .greeter, ports: 80, tags: 'v[1-2]'}
