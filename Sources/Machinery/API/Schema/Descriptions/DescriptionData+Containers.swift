extension DescriptionData {
    static let containers = """
        Container One container of a pod: its image, its command and what it needs.
         name The name of the container. It is unique within the pod and cannot be changed.
         image The container image, such as nginx:1.25. The default tag is latest.
         command The command to run instead of the image's entrypoint. No shell is used.
         args The arguments for the command. They replace the image's default arguments.
         workingDir The directory in which the command starts.
         ports The ports that the container listens on. Ports not listed here are reachable too.
         env Environment variables. A value can refer to an earlier variable as $(NAME).
         envFrom ConfigMaps and Secrets to import: each entry becomes an environment variable.
         resources What the container asks for (requests) and may use at most (limits).
         resizePolicy Which resources can change without a restart.
         restartPolicy Overrides the pod's restartPolicy. Always makes an init container a sidecar.
         restartPolicyRules Rules that look at the exit code to decide on a restart.
         volumeMounts Where the pod's volumes appear in the container.
         volumeDevices Where raw block volumes appear in the container.
         livenessProbe A periodic health check. If it fails, the container is restarted.
         readinessProbe A periodic check. While it fails, Services send no traffic to the pod.
         startupProbe Checks that the container has started. Other probes wait until it succeeds.
         lifecycle Hooks that run right after the container starts and just before it is stopped.
         terminationMessagePath The file from which the container's exit message is read.
         terminationMessagePolicy File, or FallbackToLogsOnError to use the log after a failure.
         securityContext Security settings of this container. They override those of the pod.
         stdin Whether standard input is kept open.
         stdinOnce Whether standard input is closed when the first attached client disconnects.
         tty Whether the container gets a terminal.
        EphemeralContainer A temporary container that is added to a running pod for debugging.
         targetContainerName The container whose processes this container can see.
        ContainerPort A port that the container listens on.
         name A name for services to use as targetPort.
         containerPort The port's number in the pod.
         hostPort A port on the node that is forwarded to this container port.
         hostIP The node's address on which hostPort is open.
         protocol TCP, UDP or SCTP.
        EnvVar An environment variable.
         name The variable's name.
         value Its value; $(NAME) stands for an earlier variable, $$ for a dollar sign.
         valueFrom Reads the value from a source such as a ConfigMap; use it instead of value.
        EnvVarSource Where the value of an environment variable comes from.
         fieldRef From a field of the pod: metadata.name, status.podIP.
         resourceFieldRef From the requests or limits of a container.
         configMapKeyRef From an entry of a ConfigMap.
         secretKeyRef From an entry of a Secret.
         fileKeyRef From a file of variables in a volume.
        EnvFromSource A ConfigMap or Secret to import: each entry becomes an environment variable.
         prefix Text that is added to the start of each variable's name.
         configMapRef The ConfigMap.
         secretRef The Secret.
        ObjectFieldSelector A field of the pod.
         fieldPath The path of the field: metadata.labels['app'].
         apiVersion The version of the API that the path is written for.
        ResourceFieldSelector Selects a resource request or limit of a container.
         containerName The name of the container; required when used in a volume.
         resource The request or limit to read, such as limits.cpu or requests.memory.
         divisor The unit of the result: 1m, 1Ki.
        ConfigMapKeySelector An entry of a ConfigMap.
         key The key of the entry.
         name The ConfigMap.
        SecretKeySelector An entry of a Secret.
         key The key of the entry.
         name The Secret.
        ResourceRequirements The resource requests and limits of a container.
         requests The resources reserved for the container. The scheduler uses them to pick a node.
         limits The maximum resources that the container may use.
         claims The entries of the pod's resourceClaims that this container uses, by name.
        Probe A health check that the kubelet runs on a container periodically.
         exec Run a command: exit code 0 is success.
         httpGet Send a GET: a code from 200 to 399 is success.
         tcpSocket Open a connection: success if it opens.
         grpc Ask the gRPC health service.
         initialDelaySeconds Seconds from the container's start to the first check.
         periodSeconds Seconds between checks, 10 by default.
         timeoutSeconds Seconds to wait for an answer, 1 by default.
         successThreshold How many checks in a row must succeed for a failed probe to pass again.
         failureThreshold How many checks in a row must fail for the probe to fail, 3 by default.
         terminationGracePeriodSeconds Replaces the pod's grace period when this probe fails.
        ExecAction A command that is run in the container.
         command The command with its arguments, without a shell.
        HTTPGetAction A GET request.
         path The path, / by default.
         port The port's number or name.
         host The host, which is the pod's address by default.
         scheme HTTP or HTTPS.
         httpHeaders Headers to send.
        HTTPHeader A header of a request.
         name The header's name.
         value The header's value.
        TCPSocketAction A check that opens a TCP connection.
         port The port's number or name.
         host The host, which is the pod's address by default.
        GRPCAction A call to the gRPC health service.
         port The port's number.
         service The name of the service to ask about.
        Lifecycle Hooks that run after a container starts and before it is stopped.
         postStart Runs right after the container starts. If it fails, the container is killed.
         preStop Runs before the stop signal is sent. Its time is part of the grace period.
         stopSignal The signal that is sent to stop the container.
        LifecycleHandler The action of a hook: run a command, send a request, or wait.
         exec Run a command.
         httpGet Send a GET.
         sleep Wait.
         tcpSocket No longer supported.
        SecurityContext Security settings of a container.
         privileged Whether the container has almost the same rights as root on the node.
         runAsUser The user ID (UID) that the process runs as.
         runAsGroup The group ID (GID) that the process runs as.
         runAsNonRoot If true, the kubelet refuses to start the container as root.
         readOnlyRootFilesystem Whether the container's root file system is read-only.
         allowPrivilegeEscalation Whether a process may gain more rights than its parent.
         capabilities Linux capabilities to add or drop.
         procMount How /proc is mounted.
         seccompProfile Which system calls are allowed.
        Capabilities Linux capabilities.
         add The capabilities to add.
         drop The capabilities to remove.
        ContainerStatus The current status of a container.
         name The name of the container.
         state The current state of the container: waiting, running or terminated.
         lastState The state in which the container's previous run ended.
         ready Whether its readiness probe succeeds.
         started Whether it has started and its startup probe has succeeded.
         restartCount How many times the container has been restarted.
         image The image that runs.
         imageID The image's digest.
         containerID The container's identifier: containerd://...
        ContainerState The state of a container. Only one of the three fields is set.
         waiting Set while the container is waiting to start or to restart.
         running Set while the container is running.
         terminated Set when the container has exited.
        ContainerStateRunning A container that is running.
         startedAt When it was started.
        ContainerStateTerminated A container that has ended.
         exitCode The exit code of its process; 0 is success.
         signal The signal that ended it.
         startedAt When it was started.
         finishedAt When it ended.
        """
}
