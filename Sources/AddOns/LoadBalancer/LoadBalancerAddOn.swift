package import AddOnSupport

extension AddOn {
    /// The add-on that assigns addresses to Services of type LoadBalancer.
    package static let metalLB = AddOn(
        "metallb",
        url:
            "https://raw.githubusercontent.com/metallb/metallb/main/config/manifests/metallb-native.yaml",
        programs: [
            "metallb-controller": { try await AddressController($0).run() },
            "metallb-speaker": { try await Speaker($0).run() },
        ],
        manifest: Embedded.metallb)
}
