package import Cluster
import Labs
import Session
import Simulation
import Tutor

/// Handles two kinds of external connection: from clients such as a real kubectl to the simulated
/// cluster, and from the session to a real cluster.
extension LabSession {
    // MARK: - Clients outside

    /// Starts accepting outside clients, such as a real kubectl, through `bridge`, and shows the
    /// message `line`. The clients always reach whichever cluster is currently open.
    package func open(_ bridge: any ClientBridge, saying line: String) {
        dispatcher = ClientDispatcher(bridge)
        say(line)
    }

    package var hasClientBridge: Bool { dispatcher != nil }

    /// Whether an outside client is connected.
    package var hasClients: Bool { dispatcher?.isConnected == true }

    /// Handles the requests that outside clients have sent.
    package func serveClients() { dispatcher?.serve(session) }

    /// Whether requests from outside clients still need to be checked against the lab's goals. True
    /// only while the terminal is idle, so that the check can run now.
    package var hasUnjudgedRequests: Bool {
        session.calls.inputCount > core.judgedClientInputs && isAtRest
    }

    // MARK: - A real cluster

    package var isOnRealCluster: Bool { session.cluster.real != nil }

    /// On a real cluster, warns if a command tried to use the cluster's network or the namespace `default`.
    func noteDetours(of record: CommandRecord) {
        guard let real = session.cluster.real?.cluster else { return }
        let notes = record.ownEffects.compactMap { effect in
            switch effect.action {
            case .connection(let to, _): to.hasPrefix("127.") ? nil : texts.masterHasNoNetwork
            case .lookup(_, let outcome): outcome == .ok ? nil : texts.masterHasNoNetwork
            case .request(let request):
                request.namespace == RealLink.realDefault ? texts.notInDefault(real) : nil
            case .run, .http, .etcd, .read, .write, .change: nil
            }
        }
        if let note = notes.first { say(note) }
    }

    /// Returns a message if one of these things has happened since the last call: the connection to
    /// the real cluster was lost or restored, or outside clients were refused because the recording
    /// is full.
    package func takeOutsideNews() -> String? {
        var trouble = dispatcher?.hasRefused == true ? texts.bridgeIsFull : nil
        if let real = session.cluster.real, let reason = real.lostBecause {
            trouble = texts.lostConnection(to: real.cluster, because: reason)
        }
        guard exchange(&hasSaidTrouble, with: trouble != nil) != hasSaidTrouble else { return nil }
        return trouble ?? session.cluster.real.map { texts.connectedAgain(to: $0.cluster) }
    }
}
