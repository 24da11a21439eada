import API

extension Puzzle {
    /// Returns the puzzle's own spelling of a typed command; nil if the puzzle has no such command.
    ///
    /// `kubectl delete cm/shop` is the same command as `kubectl delete configmap shop`.
    package func command(typedAs line: String) -> String? {
        let typed = Self.meaning(of: line)
        let commands = (interventions + rules.compactMap(\.probe) + [.wait]).map(\.command)
        return commands.first { Self.meaning(of: $0) == typed }
    }

    /// Normalizes `line`: sorts its words alphabetically, and uses one canonical name for each kind of object.
    private static func meaning(of line: String) -> [String] {
        Choice(line).description.replacing("--wait=false", with: "")
            .split { " /='\"".contains($0) }
            .map { ResourceCatalog.shared.resource(called: String($0))?.name ?? String($0) }
            .sorted()
    }
}
