extension Examples {
    /// The files of the tasks and tutorials on kubernetes.io, by their paths below `k8s.io/examples`.
    static let tasks = [
        "pods/probe/exec-liveness.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: liveness-exec
          labels: {test: liveness}
        spec:
          containers:
          - name: liveness
            image: busybox
            # Healthy for half a minute.
            command: [sh, -c, "echo ok > /tmp/healthy; sleep 30; rm /tmp/healthy; sleep 3600"]
            livenessProbe:
              exec: {command: [cat, /tmp/healthy]}
              periodSeconds: 5
              initialDelaySeconds: 5

        """,
        "pods/probe/http-liveness.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: liveness-http
          labels: {test: liveness}
        spec:
          containers:
          - name: liveness
            # Healthy for ten seconds.
            image: registry.k8s.io/liveness
            livenessProbe:
              httpGet: {port: 8080, path: /healthz}
              periodSeconds: 3
              initialDelaySeconds: 3

        """,
        "pods/probe/tcp-liveness-readiness.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: goproxy
          labels: {app: goproxy}
        spec:
          containers:
          - name: goproxy
            image: registry.k8s.io/goproxy:0.1
            livenessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 15}
            readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 15}

        """,
        "pods/storage/pv-volume.yaml": """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: task-pv-volume}
        spec:
          hostPath: {path: /mnt/data}
          capacity: {storage: 10Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: manual

        """,
        "pods/storage/pv-claim.yaml": """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: task-pv-claim}
        spec:
          resources:
            requests: {storage: 3Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: manual

        """,
        "pods/storage/pv-pod.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: task-pv-pod
        spec:
          containers:
          - name: task-pv-container
            image: nginx
            volumeMounts: [{name: task-pv-storage, mountPath: /usr/share/nginx/html}]
          volumes:
          - name: task-pv-storage
            persistentVolumeClaim: {claimName: task-pv-claim}

        """,
        "pods/storage/redis.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: redis
        spec:
          containers:
          - name: redis
            image: redis
            volumeMounts: [{name: redis-storage, mountPath: /data/redis}]
          volumes: [{name: redis-storage, emptyDir: {}}]

        """,
        "pods/init-containers.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: init-demo
        spec:
          initContainers:
          - name: install
            image: busybox
            command: [sh, -c, "echo 'Written by the init container' > /work-dir/index.html"]
            volumeMounts: [{name: workdir, mountPath: /work-dir}]
          containers:
          - name: nginx
            image: nginx
            volumeMounts: [{name: workdir, mountPath: /usr/share/nginx/html}]
          volumes: [{name: workdir, emptyDir: {}}]

        """,
        "pods/commands.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: command-demo
          labels: {purpose: demonstrate-command}
        spec:
          restartPolicy: OnFailure
          containers:
          - name: command-demo-container
            image: debian
            command: [printenv]
            args: [HOSTNAME, KUBERNETES_PORT]

        """,
        "pods/inject/envars.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: envar-demo
          labels: {purpose: demonstrate-envars}
        spec:
          containers:
          - name: envar-demo-container
            image: nginx
            env:
            - {name: DEMO_GREETING, value: Good morning}
            - {name: DEMO_FAREWELL, value: Good night}

        """,
        "pods/pod-nginx.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: nginx
        spec:
          nodeSelector: {disktype: ssd}
          containers: [{name: nginx, image: nginx}]

        """,
        "pods/security/security-context.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: security-context-demo
        spec:
          securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000}
          containers:
          - name: sec-ctx-demo
            image: busybox
            command: [sleep, "3600"]
            securityContext: {allowPrivilegeEscalation: false}
            volumeMounts: [{name: sec-ctx-vol, mountPath: /data/demo}]
          volumes: [{name: sec-ctx-vol, emptyDir: {}}]

        """,
        "debug/counter-pod.yaml": """
        apiVersion: v1
        kind: Pod
        metadata:
          name: counter
        spec:
          containers:
          - name: count
            image: busybox
            command: [sh, -c, 'n=0; while echo "$n: $(date)"; do n=$((n + 1)); sleep 1; done']

        """,
        "application/job/cronjob.yaml": """
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: hello}
        spec:
          schedule: "* * * * *"
          jobTemplate:
            spec:
              template:
                spec:
                  restartPolicy: OnFailure
                  containers:
                  - name: hello
                    image: busybox
                    command: [sh, -c, 'echo "Hello at $(date)"']

        """,
        "application/web/web.yaml": """
        apiVersion: v1
        kind: Service
        metadata:
          name: nginx
          labels: {app: nginx}
        spec:
          clusterIP: None
          selector: {app: nginx}
          ports: [{port: 80}]
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: web}
        spec:
          replicas: 2
          serviceName: nginx
          selector:
            matchLabels: {app: nginx}
          # The claims need a default StorageClass, or volumes made by hand.
          volumeClaimTemplates:
          - metadata: {name: www}
            spec:
              resources:
                requests: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
          template:
            metadata:
              labels: {app: nginx}
            spec:
              containers:
              - name: nginx
                image: registry.k8s.io/nginx-slim:0.21
                volumeMounts: [{name: www, mountPath: /usr/share/nginx/html}]

        """,
        "application/mysql/mysql-pv.yaml": """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: mysql-pv-volume}
        spec:
          hostPath: {path: /mnt/data}
          capacity: {storage: 20Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: manual
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: mysql-pv-claim}
        spec:
          resources:
            requests: {storage: 20Gi}
          accessModes: [ReadWriteOnce]
          storageClassName: manual

        """,
        "application/mysql/mysql-deployment.yaml": """
        apiVersion: v1
        kind: Service
        metadata:
          name: mysql
          labels: {app: mysql}
        spec:
          clusterIP: None
          selector: {app: mysql}
          ports: [{port: 3306}]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: mysql}
        spec:
          # Two servers must never use the volume at once.
          strategy: {type: Recreate}
          selector:
            matchLabels: {app: mysql}
          template:
            metadata:
              labels: {app: mysql}
            spec:
              containers:
              - name: mysql
                image: mysql:9
                env: [{name: MYSQL_ROOT_PASSWORD, value: password}]
                volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
              volumes:
              - name: data
                persistentVolumeClaim: {claimName: mysql-pv-claim}

        """,
    ]
}
