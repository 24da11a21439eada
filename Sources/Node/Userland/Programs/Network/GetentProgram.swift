import Encoding
import Machine
import PodNetwork
import Simulation

/// `getent hosts [KEY]...`: looks up each name or address as the C library does. Source: getent in glibc 2.36.
enum GetentProgram {
    /// The exit code is 2 if one of the keys is not found.
    static let run: @Sendable (Call) async throws -> Int32 = { call in
        guard call.arguments.first == "hosts" else {
            throw AppletFailure.unsupported("a database other than hosts")
        }
        let resolver = NameResolver(call.process)
        let keys = call.arguments.dropFirst()
        if keys.isEmpty { try await call.print(resolver.hosts.map(line)) }
        var status: Int32 = 0
        for key in keys {
            let found = try await entries(for: key, resolver)
            if found.isEmpty { status = 2 }
            try await call.print(found.map(line))
        }
        return status
    }

    private static func entries(for key: String, _ resolver: NameResolver) async throws
        -> [NameResolver.Entry]
    {
        do throws(NameResolver.Failure) {
            guard let address = IPv4Address(key) else { return try await resolver.entries(of: key) }
            if let entry = resolver.hosts.first(where: { $0.address == address }) { return [entry] }
            return try await resolver.pointer(of: address).map { [(address, [$0])] } ?? []
        } catch {
            if case .cancelled = error { throw CancellationError() }
            return []
        }
    }

    private static func line(_ entry: NameResolver.Entry) -> String {
        (["\(entry.address)".leftAligned(15)] + entry.names).joined(separator: " ")
    }
}
