/// The processor time that one request of `traffic` has cost a container.
package struct RequestCost: Sendable {
    /// The header that says which `traffic` has sent a request. A proxy passes it on to the server behind it.
    package static let senderHeader = "Kubarium-Traffic"

    package let cpu: CPUGroup
    package let duration: Duration
}
