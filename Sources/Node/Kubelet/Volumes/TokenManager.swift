import API
import Client
import PKI
import Simulation

/// Requests service account tokens for pods, caches them, and renews them before they expire.
///
/// Upstream: kubernetes pkg/kubelet/token/token_manager.go: renewed after 80% of their life or a
/// day, whichever comes first.
final class TokenManager: Sendable {
    private struct Key: Hashable {
        var podUID: String
        var audience: String
        var expirationSeconds: Int
    }
    private struct Entry {
        var token: String
        var renewAt: SimulatedInstant
        /// The deadline for the renewal. Skipping `Routine` passes must not delay the renewal beyond this time. The
        /// deadline is later than `renewAt` if the API server has extended the token's lifetime.
        var renewAtLatest: SimulatedInstant
    }
    private let client: KubeClient
    private let entries: Confined<[Key: Entry]>

    init(client: KubeClient) {
        self.client = client
        entries = Confined(client.simulation, [:])
    }

    func token(
        for pod: Pod, _ wanted: ServiceAccountTokenProjection
    ) async throws(KubeletFailure) -> String {
        let now = client.simulation.now
        let key = Key(
            podUID: pod.metadata.uid, audience: wanted.audience ?? "",
            expirationSeconds: wanted.expirationSeconds)
        let known = entries.value[key]
        if let known, now < known.renewAt {
            Routine.pass?.holds(until: known.renewAtLatest)
            return known.token
        }
        do {
            let status = try await request(pod, wanted)
            let end = CivilTime(rfc3339: status.expirationTimestamp)?.instant ?? now
            let life = max(now.duration(to: end), .seconds(1))
            let validity = max(now.duration(to: Self.expiry(of: status.token) ?? end), life)
            let entry = Entry(
                token: status.token, renewAt: now.advanced(by: min(life * 4 / 5, .hours(24))),
                renewAtLatest: now.advanced(by: validity * 4 / 5))
            entries.value[key] = entry
            Routine.pass?.holds(until: entry.renewAtLatest)
            return status.token
        } catch {
            // If the renewal fails, keep using the old token.
            Routine.pass?.preventSkipping()
            if let known { return known.token }
            throw .config("failed to fetch token: \(error.message)")
        }
    }

    func forget(podUID: String) {
        for key in entries.value.keys.filter({ $0.podUID == podUID }) { entries.value[key] = nil }
    }

    private static func expiry(of token: String) -> SimulatedInstant? {
        guard let bytes = SignedTokenKey.unverifiedClaims(of: token),
            let seconds = (try? JSONParser.parse(bytes))?["exp"].int
        else { return nil }
        return SimulatedInstant(secondsSinceEpoch: Int64(seconds))
    }

    private func request(
        _ pod: Pod, _ wanted: ServiceAccountTokenProjection
    ) async throws(Status) -> TokenRequestStatus {
        let account = pod.spec.serviceAccountName.isEmpty ? "default" : pod.spec.serviceAccountName
        var spec: Value = [
            "audiences": .array(wanted.audience.map { [.string($0)] } ?? []),
            "expirationSeconds": .int(Int64(wanted.expirationSeconds)),
        ]
        spec["boundObjectRef"] = [
            "kind": "Pod", "apiVersion": "v1", "name": .string(pod.metadata.name),
            "uid": .string(pod.metadata.uid),
        ]
        let body: Value = [
            "apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec,
        ]
        let path = "/api/v1/namespaces/\(pod.metadata.namespace)/serviceaccounts/\(account)/token"
        return TokenRequest(try await client.value("POST", path, body: body)).status
    }
}
