import API
package import AddOnSupport
import Client

/// Differs: cert-manager has only self-signed and CA issuers, and all its keys are Ed25519. Its webhook and
/// cainjector are stand-ins; the rules of the schemas check the objects.
extension AddOn {
    package static let certManager = AddOn(
        "cert-manager", url: releases + "cert-manager.yaml",
        programs: ["cert-manager-controller": runController],
        flags: ["cluster-resource-namespace"], manifest: certManagerSchemas + Embedded.controller)

    /// Only the CRDs of cert-manager, which the installation guides for Helm apply first.
    package static let certManagerKinds = AddOn(
        "cert-manager-kinds", url: releases + "cert-manager.crds.yaml", manifest: certManagerSchemas
    )

    private static let releases =
        "https://github.com/cert-manager/cert-manager/releases/latest/download/"

    private static var certManagerSchemas: String {
        let issuers = [
            ["KIND": "Issuer", "PLURAL": "issuers", "SHORT": "iss", "SCOPE": "Namespaced"],
            [
                "KIND": "ClusterIssuer", "PLURAL": "clusterissuers", "SHORT": "ciss",
                "SCOPE": "Cluster",
            ],
        ]
        return ([Embedded.certificates] + issuers.map(Embedded.issuer.filling)).map {
            $0.filling(["CONDITIONS": Embedded.conditions.replacing("\n", with: " ")]) + "---\n"
        }.joined()
    }

    @Sendable private static func runController(in container: AddOnContainer) async throws {
        let loops = Operator("cert-manager", in: container)
        let secrets = loops.watch(Secret.self)
        let requests = loops.watch(SigningRequest.self)
        Issuers(container, loops, secrets).addLoops(for: requests)
        CertificateController(container: container, events: loops.events)
            .addLoop(to: loops, secrets, requests)
        func announceAnnotations<Kind: APIObject>(of kind: Kind.Type) {
            loops.reconcile(loops.watch(kind)) { object in
                for key in object.metadata.annotations.keys.sorted()
                where key.hasPrefix(certManagerGroup + "/") {
                    container.announce("the annotation \(key)")
                }
            }
        }
        announceAnnotations(of: Certificate.self)
        announceAnnotations(of: AnnotatedDefinition.self)
        announceAnnotations(of: AnnotatedIngress.self)
        announceAnnotations(of: ValidatingWebhooks.self)
        announceAnnotations(of: MutatingWebhooks.self)
        try await loops.run()
    }
}
