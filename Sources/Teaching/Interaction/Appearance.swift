/// How the prompt looks: with or without colours, for a screen or for a screen reader.
package struct Appearance: Sendable, Equatable {
    /// When to use colours.
    package enum ColourChoice: String, Sendable, CaseIterable {
        case auto, always, never
    }

    package var usesColour: Bool
    /// Whether the output is for a screen reader: only whole lines, without colours and without redrawing.
    package var isPlain: Bool

    package init(usesColour: Bool = false, isPlain: Bool = false) {
        self.usesColour = usesColour && !isPlain
        self.isPlain = isPlain
    }

    /// Chooses the appearance. Command-line options take precedence over the environment (`NO_COLOR`, `TERM`,
    /// `KUBARIUM_SCREEN_READER`), and the environment takes precedence over terminal detection.
    package init(
        colour: ColourChoice, isPlain: Bool, environment: [String: String], isTerminal: Bool
    ) {
        let reader = environment["KUBARIUM_SCREEN_READER"] ?? ""
        let plain = isPlain || !(reader.isEmpty || reader == "0")
        let usesColour =
            switch colour {
            case .always: true
            case .never: false
            case .auto:
                isTerminal && (environment["NO_COLOR"] ?? "").isEmpty
                    && !["", "dumb"].contains(environment["TERM"] ?? "")
            }
        self.init(usesColour: usesColour, isPlain: plain)
    }

    /// Colours Kubarium's own lines cyan. The cluster's output is not changed.
    package func paint(_ text: String) -> String {
        guard usesColour else { return text }
        return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            guard line.hasPrefix("##") else { return String(line) }
            return "\u{1b}[36m\(line)\u{1b}[0m"
        }.joined(separator: "\n")
    }
}
