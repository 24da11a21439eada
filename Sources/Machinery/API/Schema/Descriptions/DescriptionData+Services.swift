extension DescriptionData {
    static let services = """
        Service One stable name and address for a changing set of pods.
        ServiceSpec The pods and ports of a Service, and how it is exposed.
         ports The ports of the service.
         selector Labels of the pods that get the traffic. If empty, you manage the endpoints.
         clusterIP The address inside the cluster; None for a headless service.
         clusterIPs The IP addresses inside the cluster, one per IP family.
         type ClusterIP, NodePort (also a port of every node), LoadBalancer or ExternalName.
         externalIPs Additional IP addresses on which nodes accept traffic for this Service.
         sessionAffinity ClientIP sends a client to the same pod each time; None does not.
         sessionAffinityConfig How long ClientIP affinity keeps a client on the same pod.
         externalName The DNS name that a Service of type ExternalName is an alias for.
         externalTrafficPolicy Cluster, or Local: use only pods on the node that got the traffic.
         internalTrafficPolicy Cluster, or Local: use only pods on the same node as the client.
         ipFamilies IPv4, IPv6 or both.
         ipFamilyPolicy SingleStack, PreferDualStack or RequireDualStack.
         publishNotReadyAddresses Whether pods are used as endpoints even if they are not ready.
         loadBalancerIP Deprecated: the IP address to request for the load balancer.
         loadBalancerClass The load balancer implementation that should handle this Service.
         loadBalancerSourceRanges The client IP ranges that may connect through the load balancer.
         allocateLoadBalancerNodePorts Whether a LoadBalancer gets node ports too.
         healthCheckNodePort The port where load balancers check whether a node has local endpoints.
         trafficDistribution Which endpoints are preferred, such as those of the same zone.
        ServicePort A port of a service.
         name The port's name; required if the Service has more than one port.
         port The port of the service.
         targetPort The port of the pods, by number or by name; the same as port if not set.
         nodePort The port opened on every node, 30000 to 32767; assigned automatically if not set.
         protocol TCP, UDP or SCTP.
         appProtocol The application protocol of this port, such as http.
        ServiceStatus The current state of the Service.
         loadBalancer The addresses of the load balancer.
        Endpoints All addresses behind a Service, in one object. Deprecated: use EndpointSlice.
         subsets Addresses with the ports that they have in common.
        EndpointSubset Addresses with the ports that they have in common.
         addresses The addresses that are ready for traffic.
         notReadyAddresses The addresses that are not ready for traffic.
         ports The ports.
        ConfigMap Configuration for pods, as key-value pairs.
         data The entries, as text.
         binaryData The entries that are not UTF-8, in base64.
         immutable If true, the entries cannot be changed.
        Secret Sensitive data, such as passwords and tokens, as key-value pairs.
         data The entries, in base64.
         stringData Entries as plain text. The server moves them to data and never returns them.
         type What it holds: Opaque, kubernetes.io/tls, kubernetes.io/dockerconfigjson.
         immutable If true, the entries cannot be changed.
        ServiceAccount An identity for the processes in pods.
         secrets Secrets that its pods may use. Token Secrets are no longer added automatically.
         imagePullSecrets Secrets with credentials for registries, given to its pods.
         automountServiceAccountToken Whether its pods get a token mounted.
        ReplicationController Keeps a number of pods running. ReplicaSet is its newer replacement.
        ReplicationControllerSpec The desired number of pods, their selector and their template.
        """
    static let discovery = """
        EndpointSlice Some of the addresses behind a service.
         addressType IPv4, IPv6 or FQDN.
         endpoints The addresses.
         ports The ports that every endpoint in this slice exposes.
        Endpoint One backend of a Service, usually a pod, with its address and its state.
         addresses The address.
         hostname The host name in DNS.
         targetRef The object behind this endpoint, usually a pod.
         zone The zone that the endpoint is in.
        EndpointConditions The current state of an endpoint.
         ready Whether the endpoint should get new traffic; normally false while it is terminating.
         serving Whether the endpoint can handle traffic, even while it is terminating.
         terminating Whether the endpoint's pod is being deleted.
        EndpointPort A port of the endpoints.
         port The port's number.
         name The port's name in the service.
         protocol TCP, UDP or SCTP.
        """
    static let networking = """
        Ingress Rules that route HTTP requests from outside the cluster to Services.
        IngressSpec The routing rules and TLS settings of an Ingress.
         ingressClassName The IngressClass, which selects the controller that handles this Ingress.
         defaultBackend The backend for requests that match no rule.
         rules The rules, by host and path.
         tls The hosts with TLS, and the Secrets with their certificates.
        IngressRule The routing rules for one host.
         host The host name to match, such as *.example.com; all hosts if not set.
         http The HTTP paths of this host and their backends.
        HTTPIngressRuleValue The HTTP paths of a host and their backends.
         paths The URL paths, each with the backend that gets its requests.
        HTTPIngressPath A URL path and the backend that gets its requests.
         path The URL path to match, such as /api.
         pathType Exact, Prefix (matches whole path segments) or ImplementationSpecific.
         backend The backend that gets the matching requests.
        IngressBackend The destination of requests, usually a Service.
         service A service with its port.
         resource An object in the same namespace to use as the backend instead of a Service.
        IngressServiceBackend A service with its port.
         name The service.
         port The port.
        ServiceBackendPort A port of a Service. Set either name or number.
         name The port's name.
         number The port's number.
        IngressTLS The TLS certificate for a set of hosts.
         hosts The hosts that the certificate is for.
         secretName The Secret with the certificate and its key.
        IngressClass Names a controller that implements Ingresses.
         spec The controller of this class and its parameters.
        NetworkPolicy Which connections from and to pods are allowed.
        NetworkPolicySpec The pods that the policy applies to, and the traffic that it allows.
         podSelector The pods that the policy applies to; empty means all pods in the namespace.
         ingress Rules for the incoming connections that are allowed.
         egress Rules for the outgoing connections that are allowed.
         policyTypes The directions that the policy restricts: Ingress, Egress or both.
        NetworkPolicyPeer The other side of a connection.
         podSelector Selects pods by their labels.
         ipBlock A range of IP addresses, in CIDR notation.
        """
}
