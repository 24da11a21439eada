package import Simulation

/// A shell script of a scenario. It runs as root on the master, with the learner's files and kubeconfig.
package struct HostScript: Hashable, Sendable {
    /// The script's name in messages.
    package let file: String
    package let text: String

    package init(file: String, text: String) {
        self.file = file
        self.text = text
    }

    /// The result of a script.
    package struct Outcome: Sendable {
        /// The exit code; nil if the script has not ended.
        package let status: Int32?
        /// The last lines of the script's output, as a screen would show them.
        package let output: [String]
        /// The first few commands that failed with a message. The last element is the command that made the script
        /// fail, or the command that is still running.
        package let failures: [Failure]
        /// For a checker, the unsupported features that scripts and pods have used so far.
        package var gaps: [GapLog.Entry] = []
        /// The entries of `gaps` that were added while this script ran.
        package var newGaps: [GapLog.Entry] = []
    }

    /// A command that has failed.
    package struct Failure: Hashable, Sendable {
        package enum Kind: Hashable, Sendable {
            /// The script continued after the failure.
            case passedOver
            case ended(status: Int32)
            /// The script reached its time limit during this command.
            case unfinished
            /// The script reached its limit of processor time during this command.
            case busy
            /// The learner has pressed Ctrl-C.
            case interrupted
            /// A background script is still running this command.
            case goesOn
            /// `message` names an asset that the scenario does not have.
            case missingAsset
        }

        package let file: String
        package let line: Int
        package let kind: Kind
        /// The last line of the command's error output; may be empty.
        package let message: String
    }
}

/// What happens when a page of a scenario opens.
package struct PageScripts: Hashable, Sendable {
    /// A file that is put on a machine before the scripts start.
    package struct Asset: Hashable, Sendable {
        /// The index of the machine in the cluster; 0 is the master.
        let host: Int
        let path: String
        let contents: [UInt8]
        let isExecutable: Bool

        package init(host: Int, path: String, contents: [UInt8], isExecutable: Bool = false) {
            self.host = host
            self.path = path
            self.contents = contents
            self.isExecutable = isExecutable
        }
    }

    package var assets: [Asset] = []
    /// The assets that the scenario names, but whose files are missing.
    package var missingAssets: [String] = []
    /// A script whose output is not shown.
    package var background: HostScript?
    /// A script whose output is shown. The learner's shell inherits its definitions.
    package var foreground: HostScript?

    package init() {}

    package var isEmpty: Bool { assets.isEmpty && background == nil && foreground == nil }

    /// The contents of the assets and scripts, as input for a digest.
    package var sources: [[UInt8]] {
        assets.flatMap { [Array("\($0.host) \($0.path) \($0.isExecutable)".utf8), $0.contents] }
            + [background, foreground].map { Array(($0?.text ?? "").utf8) }
    }

    /// The output and the failures to show to the learner.
    package struct Outcome: Sendable {
        package var output: [String] = []
        package var failures: [HostScript.Failure] = []
        /// The unsupported features that were used while the scripts ran.
        package var gaps: [GapLog.Entry] = []

        package init() {}
    }
}

extension HostScript {
    /// The last line of a command's error output before any usage text. `set -x` lines are ignored.
    package static func reason(in errors: [String]) -> String? {
        let lines = errors.filter { !$0.hasPrefix("+") && !$0.isEmpty }
        return lines.prefix { !$0.lowercased().hasPrefix("usage:") }.last ?? lines.first
    }
}
