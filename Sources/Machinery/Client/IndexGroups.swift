import API
import Encoding
import Simulation

/// The storage of an index: the entries of an `ObjectStore`, grouped by a string key.
///
/// It is filled at the first read, so an index that nobody reads costs nothing.
final class IndexGroups: Sendable {
    struct Table {
        private var groups = NameTable<OrderedObjects>()

        subscript(key: String) -> [CacheEntry] { groups[key]?.entries ?? [] }

        mutating func insert(_ entry: CacheEntry, at key: String) {
            if groups[key] == nil { groups[key] = OrderedObjects() }
            groups[key]?.insert(entry)
        }

        mutating func remove(_ entry: CacheEntry, at key: String) {
            groups[key]?.remove(entry)
            if groups[key]?.entries.isEmpty == true { groups[key] = nil }
        }

        /// The key whose group has the fewest entries.
        func rarest(of keys: [String]) -> String? { keys.min { self[$0].count < self[$1].count } }
    }

    /// Moves an entry between groups, given its object before and after a change.
    typealias Update = @Sendable (inout Table, CacheEntry, _ old: Value?, _ new: Value?) -> Void

    let store: ObjectStore
    private let filled: Confined<Table>
    /// The closure that maintains the groups. The first read registers it with the store and sets this property to nil.
    private let update: Confined<Update?>

    init(_ store: ObjectStore, update: @escaping Update) {
        self.store = store
        filled = Confined(store.simulation, Table())
        self.update = Confined(store.simulation, update)
    }

    var table: Table {
        if let update = update.value.take() {
            store.add { [filled] in update(&filled.value, $0, $1, $2) }
        }
        return filled.value
    }
}
