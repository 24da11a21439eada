/// A point in the store's history. `main` numbers the transactions, and `sub` numbers the writes in a transaction.
///
/// Clients only ever see `main`. For example, two puts in one transaction may have the revisions `7.0` and `7.1`.
struct Revision: Hashable, Comparable, Sendable, CustomStringConvertible {
    var main: Int64
    var sub: Int64 = 0

    var description: String { "\(main).\(sub)" }

    static func < (left: Revision, right: Revision) -> Bool {
        left.main != right.main ? left.main < right.main : left.sub < right.sub
    }
}
