package import ArgumentParser

/// `kubarium etcdctl`: runs etcdctl 3.6 against a real etcd, or against the etcd of `kubarium serve`.
package struct EtcdctlSubcommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "etcdctl", abstract: "Run etcdctl against a real etcd or that of `serve`.")

    @Argument(parsing: .captureForPassthrough, help: "As for etcdctl: see etcdctl --help.")
    package var words: [String] = []

    package init() {}

    package func run() throws { try ServerProgram.require().etcdctl(self) }
}
