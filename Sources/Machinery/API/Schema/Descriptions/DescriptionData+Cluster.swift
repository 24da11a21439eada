extension DescriptionData {
    static let cluster = """
        Node A machine of the cluster, on which pods run.
        NodeSpec Settings of a node.
         podCIDR The range of IP addresses for pods on this node.
         podCIDRs The ranges of IP addresses for pods on this node, one per IP family.
         providerID The ID that the cloud provider uses for this machine.
         unschedulable If true, no new pods are scheduled on this node; kubectl cordon sets it.
         taints The node's taints. They keep away pods that have no matching toleration.
         configSource No longer supported.
         externalID No longer used.
        NodeStatus The current state of the node; its kubelet writes it.
         capacity The total resources of the node, such as CPU and memory.
         allocatable The part of the capacity that pods can use; the rest is reserved.
         addresses The node's addresses and host name.
         nodeInfo Versions and identifiers of the node's software.
         images The container images that are stored on the node.
         daemonEndpoints The ports of the kubelet.
         volumesInUse The volumes that are mounted.
         volumesAttached The volumes that are attached.
         phase No longer set.
        NodeCondition One aspect of the node's state, such as Ready or MemoryPressure.
         type Ready, MemoryPressure, DiskPressure, PIDPressure or NetworkUnavailable.
         status True, False or Unknown.
         lastHeartbeatTime When the kubelet last reported this condition.
        Taint A mark on a node that keeps away pods that have no matching toleration.
         key The taint's name.
         value The taint's value.
         effect NoSchedule, PreferNoSchedule, or NoExecute, which also evicts running pods.
         timeAdded When the taint was added; used for NoExecute taints.
        Namespace A group of objects. Objects in different namespaces can have the same name.
        NamespaceSpec The finalizers that must finish before the namespace is removed.
        NamespaceStatus Whether the namespace is being deleted.
         phase Active or Terminating.
        Event Something that happened to an object.
         involvedObject The object that the event is about.
         type Normal or Warning.
         count How many times the event has occurred.
         firstTimestamp When it first happened.
         lastTimestamp When it last happened.
         source The component that reported the event, and its host.
         reportingComponent The component that reported the event, such as kubelet.
         reportingInstance The instance of the component that reported the event.
         action The action that was taken or that failed, such as Binding.
         eventTime When it happened.
         related A second object that is involved in the event.
         series For a repeating event: how many times it occurred, and when it was last seen.
        ResourceQuota Limits the total resources that the objects in a namespace may use.
        ResourceQuotaSpec The limits of the quota, and the objects that they apply to.
         hard The maximum for each resource, such as pods, requests.cpu or count/secrets.
         scopes Applies the quota only to objects in all of these scopes, such as BestEffort.
         scopeSelector Applies the quota only to objects that match these scope expressions.
        ResourceQuotaStatus The enforced limits and the current usage.
         hard The limits that are currently enforced.
         used The current usage of each resource in the namespace.
        LimitRange Minimum, maximum and default resources for each pod or container in a namespace.
        LimitRangeSpec The limits.
         limits The limits for each type of object: Container, Pod or PersistentVolumeClaim.
        LimitRangeItem The limits for containers, pods or claims.
         type Container, Pod or PersistentVolumeClaim.
         min The minimum amount of each resource.
         max The maximum amount of each resource.
         default The limits for a container that does not set its own.
         defaultRequest The requests for a container that does not set its own.
         maxLimitRequestRatio The highest allowed value of the limit divided by the request.
        ObjectReference A reference to another object.
         name The name of the referenced object.
         fieldPath The path to a part of the object, such as one container of a pod.
        LocalObjectReference A reference to an object in the same namespace.
         name The name of the referenced object.
        SecretReference A reference to a Secret in any namespace.
         name The name of the Secret.
        ComponentStatus The health of a control plane component. This API is deprecated.
        """
    static let scheduling = """
        PriorityClass A named priority that pods can use by setting priorityClassName.
         value The priority. Pods with a higher value are scheduled first.
         globalDefault Whether pods without a class get this one.
         description Free text that explains when to use this class.
         preemptionPolicy Whether pods of this class may preempt (evict) lower-priority pods.
        """
    static let coordination = """
        Lease A lock that expires unless renewed; used for leader election and node heartbeats.
        LeaseSpec The holder of the lease, and when the lease was acquired and renewed.
         holderIdentity The identity of the current holder of the lease.
         leaseDurationSeconds How many seconds after the last renewal the lease expires.
         acquireTime When the current holder acquired the lease.
         renewTime When the holder last renewed it.
         leaseTransitions How many times the holder has changed.
         strategy How a new leader is chosen.
         preferredHolder The candidate that should hold the lease next.
        """
    static let policy = """
        PodDisruptionBudget How many pods of an application may be evicted at the same time.
        PodDisruptionBudgetSpec The pods that the budget protects, and how many must stay available.
         minAvailable The number or percentage of pods that must stay available after an eviction.
         maxUnavailable The number or percentage of pods that may be unavailable after an eviction.
         unhealthyPodEvictionPolicy Whether pods that are not ready may always be evicted.
        PodDisruptionBudgetStatus The number of healthy pods, and how many evictions are allowed.
         disruptionsAllowed How many pods may be evicted right now.
         currentHealthy How many pods are ready.
         desiredHealthy How many pods must be ready.
         expectedPods The total number of pods that the budget expects.
         disruptedPods Pods whose eviction was accepted, but whose deletion has not been seen yet.
        Eviction A request to delete a pod, if its PodDisruptionBudget allows that.
         deleteOptions How the pod is to be deleted.
        """
    static let events = """
        Event Something that happened to an object.
         regarding The object that the event is about.
         note What happened, in a sentence for people.
         type Normal or Warning.
         eventTime When it happened.
         reportingController The controller that reported the event.
         reportingInstance The instance of the component that reported the event.
         action The action that was taken or that failed, such as Binding.
         series For a repeating event: how many times it occurred, and when it was last seen.
         related A second object that is involved in the event.
        """
}
