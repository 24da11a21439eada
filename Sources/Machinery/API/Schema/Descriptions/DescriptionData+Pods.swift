extension DescriptionData {
    static let pods = """
        Pod One or more containers that run together on a node and share network and volumes.
        PodTemplate A template from which pods can be made.
        PodTemplateSpec The metadata and spec for the pods that are created from this template.
        PodSpec The desired state of a pod: its containers, volumes and scheduling rules.
         containers The containers of the pod, at least one.
         initContainers Containers that run to completion, in order, before the main ones start.
         ephemeralContainers Temporary containers that were added to the running pod for debugging.
         volumes The volumes that the containers may mount.
         restartPolicy When to restart a container that has exited: Always, OnFailure or Never.
         terminationGracePeriodSeconds Seconds to shut down before being killed, 30 by default.
         activeDeadlineSeconds How many seconds the pod may run before it is stopped and fails.
         dnsPolicy How the pod resolves DNS names; ClusterFirst uses the cluster's DNS.
         dnsConfig Name servers, search domains and options in addition to those from dnsPolicy.
         nodeSelector Labels that a node must have for the pod to run there.
         serviceAccountName The ServiceAccount that the pod uses to authenticate to the API server.
         serviceAccount The old name of serviceAccountName.
         automountServiceAccountToken Whether the account's token is mounted into the containers.
         nodeName The node that the pod runs on; the scheduler sets it.
         hostNetwork Whether the pod uses the node's network instead of one of its own.
         hostPID Whether the pod sees the node's processes.
         hostIPC Whether the pod uses the node's IPC namespace, which includes shared memory.
         hostUsers Whether the pod uses the node's user namespace, and so the same user IDs.
         shareProcessNamespace Whether the containers see each other's processes.
         securityContext Users, groups and other security settings for all containers.
         imagePullSecrets Secrets with the credentials for the images' registries.
         hostname The pod's host name; by default the name of the pod.
         subdomain If set, the pod's full host name is HOSTNAME.SUBDOMAIN.NAMESPACE.svc.DOMAIN.
         setHostnameAsFQDN Whether the pod's host name is its fully qualified domain name.
         affinity Scheduling rules that are based on node labels or on where other pods run.
         schedulerName Which scheduler places the pod.
         tolerations Allow the pod to run on nodes that have matching taints.
         hostAliases Lines for the containers' /etc/hosts.
         priorityClassName The PriorityClass that gives the pod its priority.
         priority The pod's priority; the API server sets it from priorityClassName.
         preemptionPolicy Whether pods of lower priority may be evicted for this one.
         readinessGates Conditions that must also be true for the pod to be ready.
         runtimeClassName The RuntimeClass that selects the container runtime configuration.
         overhead Resources that the pod uses in addition to its containers; from the RuntimeClass.
         enableServiceLinks Whether containers get environment variables for the services.
         topologySpreadConstraints Rules for spreading pods evenly, such as across zones or nodes.
         os The operating system of the containers: linux or windows.
         schedulingGates The pod is not scheduled until all of these gates are removed.
         resourceClaims The ResourceClaims for devices, such as GPUs, that the containers can use.
         resources The resource requests and limits for the pod as a whole.
         hostnameOverride The host name inside the pod. It overrides hostname and subdomain.
        PodStatus The current state of the pod; the kubelet writes most of it.
         phase A summary of the pod's state: Pending, Running, Succeeded, Failed or Unknown.
         hostIP The address of the node.
         hostIPs The addresses of the node.
         podIP The address of the pod.
         podIPs The IP addresses of the pod, one per IP family.
         startTime When the kubelet accepted the pod, before it pulled any images.
         initContainerStatuses The status of each init container.
         containerStatuses The status of each container.
         ephemeralContainerStatuses The status of each ephemeral container.
         qosClass The quality of service class: BestEffort, Burstable or Guaranteed.
         nominatedNodeName The node where other pods are being preempted to make room for this pod.
         resize Deprecated: the progress of a change to the containers' resources.
        PodCondition One aspect of the pod's state, such as PodScheduled or Ready.
         type The name of the condition, such as PodScheduled, Initialized or Ready.
         status True, False or Unknown.
        PodSecurityContext Security settings for all containers of the pod.
         runAsUser The user ID (UID) that the processes run as.
         runAsGroup The group ID (GID) that the processes run as.
         runAsNonRoot Whether the kubelet refuses to start a container as root.
         fsGroup The group that owns the volumes' files.
         supplementalGroups Additional group IDs for the processes.
         sysctls Kernel parameters of the pod.
         seccompProfile Which system calls are allowed.
         seLinuxOptions The SELinux context of the processes.
        PodDNSConfig The DNS settings of a pod.
         nameservers Addresses of name servers.
         searches Domains to try for short names.
         options Options of the resolver.
        Affinity Rules that the scheduler uses to choose a node for the pod.
         nodeAffinity Rules that choose nodes by their labels.
         podAffinity Rules that place this pod near certain other pods.
         podAntiAffinity Rules that keep this pod away from certain other pods.
        NodeAffinity Which nodes are required or preferred, by their labels.
         requiredDuringSchedulingIgnoredDuringExecution Rules that a node must match.
         preferredDuringSchedulingIgnoredDuringExecution Nodes that match these are preferred.
        PodAffinity Rules that place a pod near certain other pods, such as in the same zone.
         requiredDuringSchedulingIgnoredDuringExecution Pods that must be near.
         preferredDuringSchedulingIgnoredDuringExecution Pods that should be near, if possible.
        PodAntiAffinity Rules that keep a pod away from certain other pods.
         requiredDuringSchedulingIgnoredDuringExecution Pods that must not be near.
         preferredDuringSchedulingIgnoredDuringExecution Pods to stay away from, if possible.
        PodAffinityTerm Selects other pods, and defines which nodes count as near to them.
         topologyKey A node label. Nodes with the same value for it count as near to each other.
         namespaces The namespaces of the other pods.
        WeightedPodAffinityTerm A preference with its weight.
         weight From 1 to 100. The weights of all matching terms are added up to score a node.
         podAffinityTerm Selects other pods, and defines which nodes count as near to them.
        PreferredSchedulingTerm A preference for nodes with its weight.
         weight From 1 to 100. The weights of all matching terms are added up to score a node.
         preference The requirements that a preferred node meets.
        NodeSelector Selects the nodes that match at least one of its terms.
         nodeSelectorTerms A list of terms. A node must match at least one of them.
        NodeSelectorTerm A set of requirements. A node must meet all of them.
         matchFields Requirements on the node's fields; only metadata.name is supported.
        NodeSelectorRequirement A requirement on one label of a node.
         key The label's name.
         operator In, NotIn, Exists, DoesNotExist, Gt or Lt.
         values The values to compare with.
        Toleration Allows a pod to run on nodes that have a matching taint.
         key The taint key to match. An empty key with the operator Exists matches every key.
         operator Equal also compares the taint's value; Exists accepts any value.
         value The taint value to match, if the operator is Equal.
         effect NoSchedule, PreferNoSchedule or NoExecute; empty means every effect.
         tolerationSeconds How many seconds the pod may stay after a NoExecute taint is added.
        TopologySpreadConstraint A rule that spreads pods evenly across domains, such as zones.
         maxSkew The largest allowed difference in the number of matching pods between domains.
         topologyKey A node label. Nodes with the same value for it form one domain.
         whenUnsatisfiable DoNotSchedule enforces the rule; ScheduleAnyway makes it a preference.
         minDomains With fewer domains than this, each domain may hold at most maxSkew pods.
        HostAlias Names for an address in /etc/hosts.
         ip The address.
         hostnames The names.
        Binding Assigns a pod to a node; the scheduler creates it.
         target The node.
        """
}
