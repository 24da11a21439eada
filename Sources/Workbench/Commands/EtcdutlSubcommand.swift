package import ArgumentParser

/// `kubarium etcdutl`: operates on etcd snapshots and on `--data-dir` directories.
package struct EtcdutlSubcommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "etcdutl",
        abstract: "Inspect and restore etcd snapshots.")

    @Argument(parsing: .captureForPassthrough, help: "As for etcdutl: snapshot status FILE ...")
    package var words: [String] = []

    package init() {}

    package func run() throws { try ServerProgram.require().etcdutl(self) }
}
