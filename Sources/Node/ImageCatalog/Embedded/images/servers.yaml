# Web servers and databases.
# ImageRow.swift explains the fields.
nginx:
  from: .official
  is: serves files; reads its configuration
  mb: 59.772801
  tags: stable mainline 1.6.[0-3] 1.7.[1-12] 1.8.[0-1] 1.9.[0-15] 1.10.[0-3] 1.11.[0-13]
    1.12.[0-2] 1.13.[0-12] 1.14.[0-2] 1.15.[0-12] 1.16.[0-1] 1.17.[0-10] 1.18.0
    1.19.[0-10] 1.20.[0-2] 1.21.[0-6] 1.22.[0-1] 1.23.[0-4] 1.24.0 1.25.[0-5]
    1.26.[0-3] 1.27.[0-5] 1.28.[0-2] 1.29.[4-8] 1.29.[0-3]
  variants: alpine slim perl otel bullseye bookworm trixie
  bin: /usr/sbin/nginx curl envsubst
  passwd: ['nginx:x:101:101:nginx user:/nonexistent:/bin/false']
  group: ['nginx:x:101:']
  env: {NGINX_VERSION: '%VERSION%'}
  entrypoint: /docker-entrypoint.sh
  cmd: [nginx, -g, daemon off;]
  ports: 80
  dirs: /var/log/nginx
  links: {/var/log/nginx/access.log: /dev/stdout}
  files:
    /docker-entrypoint.sh: "#!/bin/sh\nexec \"$@\"\n"
    /usr/share/nginx/html/index.html: |
      <!DOCTYPE html>
      <title>Welcome to nginx!</title>
      <h1>Welcome to nginx!</h1>
    /etc/nginx/nginx.conf: |
      events {}
      http {
          access_log /var/log/nginx/access.log;
          include /etc/nginx/conf.d/*.conf;
      }
    /etc/nginx/conf.d/default.conf: |
      server {
          listen       80;
          root /usr/share/nginx/html;
      }
nginxinc/nginx-unprivileged:
  from: nginx
  user: 101
  ports: 8080
  files: {/etc/nginx/conf.d/default.conf: "server { listen 8080; }\n"}
bitnami/nginx: {from: nginxinc/nginx-unprivileged, user: 1001, variants: debian N r}
registry.k8s.io/nginx: {from: nginx}
registry.k8s.io/nginx-slim:
  from: nginx
  mb: 92
  tags: '0.[5-27]'
  env: {NGINX_VERSION: 1.29.3}
registry.k8s.io/test-webserver: {from: nginx}
openresty/openresty: {from: nginx}
httpd:
  is: serves files
  mb: 45
  tags: 2.2.[29-34] 2.4.[10-66]
  variants: alpine bullseye bookworm trixie
  bin: /usr/local/bin/httpd-foreground=apache /bin/bash
  cmd: httpd-foreground
  ports: 80
  files:
    /usr/local/apache2/htdocs/index.html: |
      <html><body><h1>It works!</h1></body></html>
bitnami/apache:
  is: serves the files in /app
  tags: 2.4.[10-66]
  variants: debian N r
  bin: /bin/bash
  user: 1001
  ports: 8080
  cmd: httpd -f -p 8080 -h /app
  files: {/app/index.html: "<html><body><h1>It works!</h1></body></html>\n"}
caddy:
  is: serves files
  tags: '2.[0-10].[0-6]'
  variants: alpine
  ports: 80
  cmd: httpd -f -h /usr/share/caddy
  files: {/usr/share/caddy/index.html: "Caddy works!\n"}

# Options alone as arguments go to the image's server.
.database:
  from: .official
  entrypoint: docker-entrypoint.sh
  files:
    /usr/local/bin/docker-entrypoint.sh: |
      #!/bin/sh
      case "$1" in -*|*.conf) set -- server "$@" ;; esac
      exec "$@"
redis:
  from: .database
  is: Redis with redis-cli; keeps /data
  mb: 45.2
  tags: 2.8.[0-23] [3-8].0.[0-20] 3.2.[0-12] [6-8].2.[0-21] [7-8].4.[0-7]
  bin: /usr/local/bin/redis-server /usr/local/bin/redis-cli server=redis-server
  cmd: redis-server
  dirs: /data
  workdir: /data
  ports: 6379
valkey/valkey:
  from: redis
  tags: '[7-9].[0-2].[0-11]'
  tools: valkey-server=redis-server valkey-cli=redis-cli
registry.k8s.io/redis: {from: redis, tags: e2e v1}
bitnami/redis:
  from: redis
  variants: debian N r
  cmd: start
  start: |
    [ -n "$ALLOW_EMPTY_PASSWORD" ] || : "${REDIS_PASSWORD:?or set ALLOW_EMPTY_PASSWORD}"
    exec redis-server --requirepass "$REDIS_PASSWORD"
mysql:
  from: .database
  is: MySQL with mysql; keeps /var/lib/mysql
  mb: 170
  tags: lts 5.[5-6].[0-62] 5.7.[0-44] 8.0.[0-44] 8.[1-4].[0-7] 9.[0-5].[0-1]
  variants: debian oracle oraclelinux
  bin: mysqld mysql mysqladmin mysqldump server=mysqld
  env: {MYSQL_VERSION: '%VERSION%'}
  wants: MYSQL_ROOT_PASSWORD
  cmd: mysqld
  dirs: /var/lib/mysql /etc/mysql/conf.d
  ports: 3306
mariadb:
  from: mysql
  tags: lts 10.[0-11].[0-48] 11.[0-8].[0-9] 12.[0-1].[0-2]
  variants: focal jammy noble
  tools: mariadb=mysql mariadbd=mysqld mariadb-admin=mysqladmin mariadb-dump=mysqldump
mysql/mysql-server: {from: mysql}
percona: {from: mysql}
bitnami/mysql:
  from: mysql
  is: MySQL; keeps /bitnami/mysql
  variants: debian N r
  cmd: mysqld --datadir=/bitnami/mysql/data
bitnami/mariadb:
  from: mariadb
  is: MariaDB; keeps /bitnami/mariadb
  variants: debian N r
  cmd: mysqld --datadir=/bitnami/mariadb/data
postgres:
  from: .database
  is: PostgreSQL with psql; keeps $PGDATA
  mb: 150
  tags: 9.[3-6].[0-26] [10-16].[0-23] 17.[0-7] 18.[0-1]
  bin: postgres psql pg_isready pg_dump server=postgres
  passwd: ['postgres:x:999:999::/var/lib/postgresql:/bin/sh']
  env: {PG_VERSION: '%VERSION%', PGDATA: /var/lib/postgresql/data}
  wants: POSTGRES_PASSWORD
  cmd: postgres
  ports: 5432
bitnami/postgresql:
  from: postgres
  tags: '[10-17].[0-23].0'
  variants: debian N r
  env: {PGDATA: /bitnami/postgresql/data}
mongo:
  from: .database
  is: MongoDB with mongosh; keeps /data/db
  mb: 250
  tags: '[3-4].[0-6].[0-29] [5-7].0.[0-31] 8.[0-2].[0-16]'
  variants: bionic focal jammy noble
  bin: mongod mongosh mongo=mongosh server=mongod
  env: {MONGO_VERSION: '%VERSION%'}
  cmd: mongod
  ports: 27017
bitnami/mongodb:
  from: mongo
  is: MongoDB; keeps /bitnami/mongodb
  variants: debian N r
  cmd: mongod --dbpath /bitnami/mongodb
memcached:
  from: .database
  is: memcached; its client is nc
  tags: '1.[4-6].[0-39]'
  bin: memcached server=memcached
  env: {MEMCACHED_VERSION: '%VERSION%'}
  cmd: memcached
  ports: 11211
bitnami/memcached: {from: memcached, variants: debian N r}
rabbitmq:
  from: .database
  is: RabbitMQ with rabbitmqctl and amqp-tools; keeps /var/lib/rabbitmq
  mb: 100
  tags: 3.[5-13].[0-34] 4.[0-2].[0-9]
  variants: management alpine
  bin: rabbitmq-server rabbitmqctl rabbitmq-diagnostics
  tools: amqp-declare-queue amqp-publish amqp-get amqp-consume
  cmd: rabbitmq-server
  ports: 5672
bitnami/rabbitmq: {from: rabbitmq, variants: debian N r}
