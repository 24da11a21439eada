import Encoding
package import Machine
import Simulation

/// How a `StandInServer` starts and stops. The settings come from variables, so an image or a pod can set them.
package struct StandInHabits: Hashable, Sendable {
    /// What a server does on SIGTERM.
    package enum Ending: String, Sendable, CaseIterable {
        /// The server closes its ports, answers the open requests, and exits.
        case finish
        /// The server exits at once, which aborts the open requests.
        case exit
        /// The server runs until it is killed, like a PID 1 without a signal handler.
        case ignore
    }

    private static let startVariable = "STANDIN_START"
    private static let endingVariable = "STANDIN_SIGTERM"
    private static let never = "never"

    /// The time until the server listens; nil if it never listens.
    package var start: Duration? = .seconds(2)
    package var onSigterm = Ending.finish

    package init() {}

    /// Parses `start`, such as `10s`, and `onSigterm`. A nil argument keeps the default.
    ///
    /// - Throws: A sentence that names the wrong value.
    package init(start: String?, onSigterm: String?) throws(AppletFailure) {
        if let start {
            self.start = GoDuration.parse(start)
            let isInRange = self.start.map { $0 >= .zero && $0 <= .hours(1) } ?? false
            guard isInRange || start == Self.never else {
                throw AppletFailure(
                    "a stand-in's start takes up to 1h, such as 10s, or is never; not \(start)")
            }
        }
        if let onSigterm {
            guard let ending = Ending(rawValue: onSigterm) else {
                throw AppletFailure(
                    "on SIGTERM a stand-in can finish, exit or ignore; not \(onSigterm)")
            }
            self.onSigterm = ending
        }
    }

    init(_ environment: Environment) throws(AppletFailure) {
        try self.init(
            start: environment[Self.startVariable], onSigterm: environment[Self.endingVariable])
    }

    /// `start` as the text of an option or an environment variable.
    package var startText: String { start.map(GoDuration.text) ?? Self.never }

    /// The environment variables that select these settings.
    package var variables: Environment {
        [Self.startVariable: startText, Self.endingVariable: onSigterm.rawValue]
    }
}
