package import Etcd

/// One promise of etcd's v3 interface.
package struct ConformanceCase: Sendable, CustomStringConvertible {
    /// The promise, as a sentence.
    package var description: String
    package var needs: Set<Need>
    let body: @Sendable (CaseContext) async throws -> Void

    /// A feature that not every store under test supports.
    package enum Need: Sendable {
        /// Membership changes. In a group, they may conflict with another change that is in progress.
        case membership
        /// User management and authentication.
        case authentication
    }

    init(
        _ description: String, needs: Set<Need> = [],
        _ body: @escaping @Sendable (CaseContext) async throws -> Void
    ) {
        self.description = description
        self.needs = needs
        self.body = body
    }

    /// Every promise, in the order of etcd's services.
    package static let all: [ConformanceCase] =
        rangeCases + putCases + transactionCases + watchCases + leaseCases + maintenanceCases
        + memberCases + authCases

    /// Checks whether `service` keeps the promise.
    ///
    /// `pause` advances the clock that the service's leases use.
    ///
    /// - Throws: `Discrepancy`, or an error that etcd does not give here.
    package func check(
        on service: any EtcdService, pause: @escaping @Sendable (Duration) async throws -> Void
    ) async throws {
        let context = CaseContext(
            etcd: service, prefix: "/conformance/\(description)/", pause: pause)
        try await context.clear()
        try await body(context)
        try await context.clear()
    }
}

/// A difference between a service's behaviour and etcd's.
package struct Discrepancy: Error, CustomStringConvertible {
    package var description: String
}
