/// One thing that a typed command has done.
package struct Effect: Hashable, Sendable {
    /// The command's id in the `History`.
    package let command: Int
    /// The host name of the machine or pod on which the program ran.
    package let host: String
    /// The container in which the program ran; nil if it ran on a host.
    package internal(set) var container: RunPlace.Container?
    /// The program that caused the effect, such as `kubectl`.
    package let program: String
    /// The subcommand that the program has parsed from its arguments: `rollout/undo`.
    package internal(set) var subcommand = ""
    /// For a request, the program's arguments after its name.
    package internal(set) var arguments: [String] = []
    package let action: Action
    /// The result of `EffectLog.circumstances` when the program started.
    package internal(set) var circumstances: [String] = []
    /// The index of the running command in the typed line, starting at 0. In `a; b | c`, both `b` and `c` have index 1.
    var position = 0
    /// Whether the effect was caused by an outside client rather than by a typed command.
    package internal(set) var isFromOutside = false

    package init(command: Int, host: String, program: String, _ action: Action) {
        self.command = command
        self.host = host
        self.program = program
        self.action = action
    }

    /// The kinds of effect.
    package enum Action: Hashable, Sendable {
        case run(Run)
        case request(Request)
        case http(WebRequest)
        /// `method` is gRPC's, such as `KV/Put`; `key` and `value` are empty if the call has none.
        case etcd(method: String, key: String, value: String, endpoint: String, Outcome)
        /// `to` is the address and port that the program dialled.
        case connection(to: String, Outcome)
        case lookup(name: String, Outcome)
        case read(Reading)
        /// A write to a file. The path has no links.
        case write(path: String)
        case change(Change)
    }

    /// The start of a program or of a shell's builtin.
    package struct Run: Hashable, Sendable {
        package let kind: ProgramKind
        /// The arguments after expanding aliases, variables and globs. The first is the program's
        /// name.
        package let arguments: [String]
        /// Whether the user typed the arguments. False if they contain text read from a file or from the cluster.
        package let areTyped: Bool
        /// Whether the kernel refused to run the file, because it is not a program for this machine.
        package internal(set) var isRefused = false
    }

    /// A request that the API server has answered.
    package struct Request: Hashable, Sendable {
        package var user = ""
        package var method = ""
        package var path = ""
        /// `NAME=VALUE` for each parameter, joined by `&`, and not escaped.
        package var query = ""
        /// The verb as RBAC names it: `list`.
        package var verb = ""
        /// The resource and subresource, as in `pods/exec`; empty for a path such as `/version`.
        package var resource = ""
        package var namespace = ""
        package var name = ""
        package var status = 0
        /// The stage that refused the request; nil if it succeeded.
        package var refusedBy: Station?
        /// The host of the `kubectl proxy` that forwarded the request.
        package var proxy: String?
        /// Whether the program checked the server's certificate.
        package var isVerified = false
        package var isDryRun = false
        /// The start of the request body, as text.
        package var body = ""
        /// The objects that were read or written, as `NAMESPACE/NAME` or `NAME`. A watch lists its initial objects.
        package var objects: [String] = []
        /// The `ADDRESS:PORT` of the API server that answered, and of any load balancer in front of that server.
        package var servers: [String] = []

        package init() {}
    }

    /// An HTTP request that a server has answered. kubectl's requests bypass HTTP, so they are not of this type.
    package struct WebRequest: Hashable, Sendable {
        package var method = ""
        package var isSecure = false
        /// The header `Host` in lower case, without its port.
        package var host = ""
        /// The path and the query, as they were sent.
        package var target = ""
        /// `NAME:VALUE`, with the name in lower case.
        package var headers: [String] = []
        /// The start of the request body, as text.
        package var body = ""
        package var status = 0
        /// `ADDRESS:PORT` of each server that the request has passed. Service addresses are not included.
        package internal(set) var servers: [String] = []
        /// Whether the program checked the server's certificate.
        package internal(set) var isVerified = false

        package init() {}
    }

    /// The most bytes of a request body that an effect keeps.
    package static let keptBody = 32_768

    /// The stages of the API server that can refuse a request.
    package enum Station: String, Sendable, CaseIterable {
        case authentication, authorization, admission, validation, storage
    }

    /// How a connection, a look-up or a call to etcd has ended.
    package enum Outcome: String, Sendable, CaseIterable {
        case ok, refused, unreachable
        case timedOut = "timed-out"
        case notFound = "not-found"
        case failed
    }

    /// What a command has read on a machine or in a container.
    package enum Reading: Hashable, Sendable {
        /// The contents of a file or the names in a directory. The path has no links.
        case file(path: String)
        /// A variable of the environment.
        case variable(name: String, value: String)
    }

    /// What a command has changed.
    package enum Change: Hashable, Sendable {
        /// The id of the write in the `History`.
        case object(write: Int)
        case file
        /// A change in the terminal's shell: a variable or a job changed, or the terminal switched to another shell.
        case shell
    }
}

/// Classifies a program by where its output comes from, and by whether the program reports its changes.
package enum ProgramKind: Hashable, Sendable {
    /// Prints only what it computes from its arguments, its input and the files that it reads.
    case text
    /// Like `text`, but the program's arguments only select lines, as with `grep`.
    case selects
    /// The program runs other programs, which report their own effects: `sh`, `xargs`.
    case launches
    /// Reads the machine or the cluster, and reports every change that it makes.
    case looks
    /// Only lets time pass: `sleep`.
    case waits
    /// May read and change anything.
    case acts
}
