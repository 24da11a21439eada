import API

/// What a variable or the dot refers to.
///
/// Go's maps are references: after `$v := .Values` and `set $v "a" 1`, `.Values.a` is 1. `Value`s
/// are copies, so the cell of a map's member passes each change on to the cell of that map.
final class Cell {
    private(set) var value: Value
    private weak var parent: Cell?
    private let name: String
    private var members: [String: Cell] = [:]

    init(_ value: Value, named name: String = "", in parent: Cell? = nil) {
        (self.value, self.name, self.parent) = (value, name, parent)
    }

    /// The outermost map that this one lies in.
    var root: Value { parent?.root ?? value }

    /// The one cell of the member `name`; nil unless that is a map.
    func member(_ name: String) -> Cell? {
        guard let inner = value[name], inner.object != nil else { return nil }
        if members[name] == nil { members[name] = Cell(inner, named: name, in: self) }
        return members[name]
    }

    /// Changes the map. The cell of a member that is replaced keeps the old value.
    func change(to new: Value) {
        for (name, member) in members where new[name] != member.value {
            (member.parent, members[name]) = (nil, nil)
        }
        value = new
        var cell = self
        while let parent = cell.parent {
            parent.value[cell.name] = cell.value
            cell = parent
        }
    }
}
