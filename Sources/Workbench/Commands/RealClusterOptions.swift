import ArgumentParser
package import Cluster
import Foundation
import HostTerminal
import Labs
import REPL
import Session

/// Access to a real cluster that a kubeconfig names. Nothing is sent to the cluster until `enter` is called.
package protocol RealClusterAccess: Sendable {
    var server: String { get }
    var context: String { get }
    /// Creates a namespace for the lab called `lab`. The result's `others` lists the namespaces of other runs.
    func enter(for lab: String) throws(ClusterError) -> (cluster: RealCluster, others: [String])
    /// Deletes the lab's namespace, if any, from any thread. `problem` says why the deletion failed.
    func leave() -> (cluster: RealCluster, problem: String?)?
}

/// The options for running a lab on a real Kubernetes cluster.
struct RealClusterOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Use the real cluster of this kubeconfig, in a new namespace that is deleted at the end.",
            valueName: "kubeconfig"), completion: .file())
    var cluster: String?
    @Option(help: "The context in that file; without it, the file's current one.")
    var context: String?
    @Flag(help: "Do not ask before using that cluster.")
    var yes = false

    func validate() throws {
        if cluster == nil, context != nil || yes {
            throw ValidationError("--context and --yes need --cluster")
        }
    }

    /// Runs `body` with the real-cluster version of `lab`, in a new namespace. The namespace is deleted
    /// afterwards, even if a signal ends the process. If `takesInterrupt` is false, `body` handles Ctrl-C.
    func withNamespace(
        for lab: Lab, of library: LabLibrary, _ texts: Texts, takesInterrupt: Bool,
        _ body: (Lab, RealCluster) throws -> Void
    ) throws {
        guard lab.isForRealClusters else {
            let offered = library.readableLabs().labs.filter(\.isForRealClusters).map(\.label)
            throw Failure(texts.notForRealClusters(lab, offered: offered))
        }
        let access = try ServerProgram.require().realCluster(
            kubeconfig: cluster ?? "", context: context)
        try ask(about: access, texts)
        let leave: @Sendable () -> Void = {
            guard let (real, problem) = access.leave() else { return }
            let line = problem.map { texts.notDeleted(real, because: $0) } ?? texts.deleted(real)
            try? FileHandle.standardError.write(contentsOf: Data("\(Texts.mark)\(line)\n".utf8))
        }
        signal(SIGPIPE, SIG_IGN)
        let settings = TerminalSettings()
        let signals = [SIGINT, SIGHUP, SIGTERM].map { number in
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler { @Sendable in
                leave()
                settings.restore()
                _exit(128 + number)
            }
            source.resume()
            return source
        }
        defer { withExtendedLifetime(signals, leave) }
        let entered: (cluster: RealCluster, others: [String])
        do { entered = try access.enter(for: lab.name) } catch {
            throw Failure(error.description, code: 1)
        }
        StandardError.write("\(Texts.mark)\(texts.worksIn(entered.cluster))\n")
        if !entered.others.isEmpty {
            StandardError.write("\(Texts.mark)\(texts.otherNamespaces(entered.others))\n")
        }
        if !takesInterrupt {
            signals[0].cancel()
            signal(SIGINT, SIG_IGN)
        }
        try body(lab.onRealCluster(texts), entered.cluster)
    }

    private func ask(about access: any RealClusterAccess, _ texts: Texts) throws {
        if yes { return }
        guard isatty(STDIN_FILENO) == 1 else {
            throw Failure(
                "without a terminal, Kubarium cannot ask whether it may use \(access.server) "
                    + "(context \(access.context)); if it may, add --yes")
        }
        guard
            Question.isYes(
                texts.mayUse(access.server, context: access.context), texts, byDefault: false)
        else {
            throw ExitCode(1)
        }
    }
}
