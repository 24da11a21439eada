/// The reason why a task acts. A number in a case is the id of an entry in the `History`.
package enum Cause: Sendable, Hashable {
    case command(Int)
    case reconcile(Int)
    /// A watch event of `type`, such as `ADDED`. The event reports the write that has `resourceVersion`.
    case event(type: String, resourceVersion: String)
    /// An informer has listed its objects, at its start or after its watch failed.
    case list

    /// The cause of what the current task does; nil for timers and for clients on a socket.
    @TaskLocal package static var current: Cause?
}

extension History {
    /// A closure that builds lines of text on demand.
    package typealias Lines = @Sendable () -> [String]

    /// What a component has compared in one reconcile, in a type that the component defines.
    package protocol Report: Sendable {
        /// The report as text. An indented line belongs to the line above it.
        func lines() -> [String]
    }

    /// One step in the history.
    package struct Entry: Sendable {
        /// Ids grow in the order in which entries are added.
        package let id: Int
        package let instant: SimulatedInstant
        package let cause: Cause?
        package internal(set) var action: Action

        /// Nil for a command or a reconcile.
        package var write: Write? { if case .write(let write) = action { write } else { nil } }
    }

    /// What happened in an entry.
    package enum Action: Sendable {
        /// A line was typed at a shell.
        case command(String)
        /// An outside client has sent requests. The text is its user agent.
        case visit(String)
        case write(Write)
        case reconcile(Reconcile)

        /// The object that was written or reconciled.
        package var subject: Subject? {
            switch self {
            case .command, .visit: nil
            case .write(let write): write.subject
            case .reconcile(let reconcile): reconcile.subject
            }
        }
    }

    /// An API object, by name.
    package struct Subject: Sendable, Hashable, CustomStringConvertible {
        package let kind: String
        package let namespace: String
        package let name: String

        /// `namespace` is empty for cluster-scoped kinds.
        package init(kind: String, namespace: String, name: String) {
            self.kind = kind
            self.namespace = namespace
            self.name = name
        }

        /// The lowercase kind and the name, such as `pod/web`.
        package var description: String { "\(kind.lowercased())/\(name)" }
    }

    /// A change that the API server has stored.
    package struct Write: Sendable {
        /// How the object changed.
        package enum Verb: String, Sendable { case created, updated, deleted }

        package let verb: Verb
        package let subject: Subject
        package let revision: Int64
        package let user: String
        /// The fields that an update changed.
        package let changes: Lines
        /// The object's value trees before and after the write. A tree is nil if the object did not exist then.
        package let old: (any Sendable)?
        package let new: (any Sendable)?

        /// A write by `user` that etcd has stored at `revision`.
        package init(
            _ verb: Verb, _ subject: Subject, revision: Int64, user: String,
            old: (any Sendable)? = nil, new: (any Sendable)? = nil,
            changes: @escaping Lines
        ) {
            self.verb = verb
            self.subject = subject
            self.revision = revision
            self.user = user
            self.changes = changes
            self.old = old
            self.new = new
        }
    }

    /// One pass of a controller, the scheduler or a kubelet over one object.
    package struct Reconcile: Sendable {
        package let component: String
        package let subject: Subject
        package internal(set) var findings: [String] = []
        package internal(set) var report: (any Report)?
        /// What the component is waiting for; nil if it is done.
        package internal(set) var awaited: String?
    }
}
