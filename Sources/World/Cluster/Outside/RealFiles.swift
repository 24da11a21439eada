package import Simulation

/// Real files that the simulated Internet serves in place of stand-ins or missing files.
///
/// `work` is the typed command that sends the request; it is nil for the cluster's own requests.
package protocol RealFiles: Sendable {
    /// Whether `work` may reach a host that the simulated Internet does not have. `looksPublic`
    /// says whether the name looks like a public domain name.
    func hasSite(_ name: String, looksPublic: Bool, for work: TypedWork?) -> Bool

    /// The content of `https://ADDRESS`; nil if `work` gets no real file.
    /// `hasStandIn` says whether the simulated Internet has an answer of its own.
    func file(at address: String, hasStandIn: Bool, for work: TypedWork?) -> [UInt8]?
}

extension Cluster {
    /// Lets the simulated Internet serve `files`.
    package func serve(_ files: any RealFiles) { outside.realFiles.value = files }
}
