package import ArgumentParser

/// The options that store a cluster's data in a real etcd.
package struct StoreOptions: ParsableArguments {
    @Option(
        help: "Keep the cluster in a real etcd: its members' addresses, https://host:2379[,...].")
    package var store: String?

    @Option(help: "The CA certificate of that etcd.", completion: .file())
    package var storeCa: String = ""

    @Option(help: "The client certificate for that etcd.", completion: .file())
    package var storeCert: String = ""

    @Option(help: "The key of the client certificate.", completion: .file())
    package var storeKey: String = ""

    package init() {}

    package func validate() throws {
        if store == nil, !(storeCa + storeCert + storeKey).isEmpty {
            throw ValidationError("--store-ca, --store-cert and --store-key need --store")
        }
    }
}
