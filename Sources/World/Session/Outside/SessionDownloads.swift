import Cluster
import Machine
package import Phrases
package import Simulation

/// A host or a file that a session has obtained from the real Internet or from a mirror.
package enum Download: Sendable, Hashable, Codable {
    /// A host of this name exists.
    case site(String)
    /// `address` is a URL without `https://`.
    case file(address: String, contents: [UInt8])

    /// The host name or the file's address. Only a file's address contains a slash.
    var address: String {
        switch self {
        case .site(let address), .file(let address, _): address
        }
    }
}

/// Where a live session gets real files: `--mirror` and `--online`.
package protocol DownloadSource {
    /// - Throws: If no files are available from the host `name`.
    func checkSite(_ name: String) throws(DownloadProblem)

    /// The content of `https://ADDRESS`.
    func file(at address: String) throws(DownloadProblem) -> [UInt8]
}

/// Why a `DownloadSource` has failed, as a sentence for the learner.
package enum DownloadProblem: Error, Hashable, Sendable {
    /// The source does not have the file. This is not reported if Kubarium has a stand-in.
    case absent(Phrase)
    case failed(Phrase)

    package var phrase: Phrase {
        switch self {
        case .absent(let phrase), .failed(let phrase): phrase
        }
    }
}

/// The real files of a session.
///
/// **Invariants**
/// 1. Only a program wrapped by `DownloadingProgram` gets real files, and only in a command that
///    the learner has typed.
/// 2. Each file is added to the session's log at its first download. A replay reads it from the
///    log, and has no source.
package final class SessionDownloads: RealFiles {
    private struct State {
        var source: (any DownloadSource)?
        /// The arguments of each running program that may download, by `TypedWork.run`.
        var permitted: [Int: [String]] = [:]
        /// The downloads in the log, by address.
        var held: [String: Download] = [:]
        var expected: [Download] = []
        var problems: [Phrase] = []
        var isCourseTyping = false
    }

    private let state: Confined<State>
    private let log: SessionLog

    init(_ simulation: Simulation, log: SessionLog) {
        state = Confined(simulation, State())
        self.log = log
    }

    /// Sets the source for files that the session does not have yet.
    package func use(_ source: (any DownloadSource)?) { state.value.source = source }

    /// Returns the reasons for the download failures that occurred since the last call.
    package func takeProblems() -> [Phrase] {
        defer { state.value.problems = [] }
        return state.value.problems
    }

    /// Sets the recorded downloads that the next commands of a replay will request.
    func expect(_ inputs: [SessionInput]) {
        state.value.expected = inputs.compactMap {
            if case .download(let one) = $0 { one } else { nil }
        }
    }

    func noteCourseTypes(_ begins: Bool) { state.value.isCourseTyping = begins }

    /// Runs `body`, the program of `process`. The program may download files if the learner typed its command.
    func permitting<Result>(_ process: Process, _ body: () async -> Result) async -> Result {
        guard let run = TypedWork.current?.run, !state.value.isCourseTyping else {
            return await body()
        }
        state.value.permitted[run] = process.arguments
        defer { state.value.permitted[run] = nil }
        return await body()
    }

    package func hasSite(_ name: String, looksPublic: Bool, for work: TypedWork?) -> Bool {
        guard let arguments = arguments(of: work),
            looksPublic
                || arguments.contains(where: { $0.lowercased().contains("https://" + name) })
        else { return false }
        let site = take(name, hasStandIn: !looksPublic) { source throws(DownloadProblem) in
            try source.checkSite(name)
            return .site(name)
        }
        return site != nil
    }

    package func file(at address: String, hasStandIn: Bool, for work: TypedWork?) -> [UInt8]? {
        guard arguments(of: work) != nil else { return nil }
        let file = take(address, hasStandIn: hasStandIn) { source throws(DownloadProblem) in
            .file(address: address, contents: try source.file(at: address))
        }
        return if case .file(_, let contents)? = file { contents } else { nil }
    }

    /// Returns the program's arguments if `work` may download files, and otherwise nil. Work inside
    /// the API server, such as a webhook call, may not download.
    private func arguments(of work: TypedWork?) -> [String]? {
        work.flatMap { $0.isInServer ? nil : state.value.permitted[$0.run] }
    }

    private func take(
        _ address: String, hasStandIn: Bool,
        _ fetch: (any DownloadSource) throws(DownloadProblem) -> Download
    ) -> Download? {
        if let held = state.value.held[address] { return held }
        var download = state.value.expected.first { $0.address == address }
        if download == nil, let source = state.value.source {
            do { download = try fetch(source) } catch {
                if case .absent = error, hasStandIn { return nil }
                state.value.problems.append(error.phrase)
            }
        }
        guard let download else { return nil }
        state.value.held[address] = download
        log.append(.download(download), terminal: "")
        return download
    }
}
