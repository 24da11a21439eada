/// Where a program runs. A host name is not enough, because a pod can have any host name.
package struct RunPlace: Hashable, Sendable {
    package let hostname: String
    /// Nil on a host.
    package let container: Container?

    /// One container of a pod.
    package struct Container: Hashable, Sendable {
        package let name: String
        /// `NAMESPACE/NAME`.
        package let pod: String

        package init(_ name: String, ofPod pod: String, in namespace: String) {
            self.name = name
            self.pod = namespace + "/" + pod
        }
    }

    package init(hostname: String, container: Container? = nil) {
        self.hostname = hostname
        self.container = container
    }
}
