package import ArgumentParser

/// `kubarium etcdctl`: etcdctl 3.6 against any etcd: a real one, or one that `serve` serves.
package struct EtcdctlSubcommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "etcdctl", abstract: "Run etcdctl against a real etcd or that of `serve`.")

    @Argument(parsing: .captureForPassthrough, help: "As for etcdctl: see etcdctl --help.")
    package var words: [String] = []

    package init() {}

    package func run() throws { try ServerProgram.require().etcdctl(self) }
}
