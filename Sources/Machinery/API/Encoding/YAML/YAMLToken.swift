/// A position in a YAML text. Lines and columns start at 0, and columns are measured in bytes.
struct YAMLMark: Hashable {
    var index = 0
    var line = 0
    var column = 0
}

/// A token from the scanner, and the position where it begins.
struct YAMLToken {
    enum Kind: Equatable {
        case streamEnd
        case directive
        case documentStart
        case documentEnd
        case blockSequenceStart
        case blockMappingStart
        /// The end of a block collection, where the indentation decreases.
        case blockEnd
        case flowSequenceStart
        case flowSequenceEnd
        case flowMappingStart
        case flowMappingEnd
        /// `- `
        case blockEntry
        /// `,`
        case flowEntry
        /// An explicit `? `, or the token that is inserted before a simple key.
        case key
        /// `: `
        case value
        case alias(String)
        case anchor(String)
        /// The tag in its written form: `!!str`, `!local`, `!<uri>`.
        case tag(String)
        case scalar(String, isPlain: Bool)
    }

    var kind: Kind
    var mark: YAMLMark
}
