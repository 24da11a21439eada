/// The processor time that a container has spent on one request from the `traffic` command.
package struct RequestCost: Sendable {
    /// The header that identifies the `traffic` run that sent a request. Proxies forward it to their backends.
    package static let senderHeader = "Kubarium-Traffic"

    package let cpu: CPUGroup
    package let duration: Duration
}
