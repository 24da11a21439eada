/// HTML's character references, which CommonMark has too: `&mdash;`, `&#8594;`, `&#x2192;`.
enum Entities {
    /// The usual ones of HTML's named references. Any other stays as it is written.
    private static let named: [Substring: String] = [
        "amp": "&", "lt": "<", "gt": ">", "quot": "\"", "apos": "'", "nbsp": " ", "ensp": " ",
        "emsp": " ",
        "ndash": "–", "mdash": "—", "hellip": "…", "middot": "·", "bull": "•", "lsquo": "‘",
        "rsquo": "’",
        "ldquo": "“", "rdquo": "”", "laquo": "«", "raquo": "»", "larr": "←", "rarr": "→",
        "uarr": "↑",
        "darr": "↓", "harr": "↔", "rArr": "⇒", "times": "×", "le": "≤", "ge": "≥", "ne": "≠",
        "plusmn": "±",
        "deg": "°", "copy": "©", "reg": "®", "trade": "™", "check": "✓", "euro": "€", "sect": "§",
        "vert": "|",
    ]

    static func decode(_ text: String) -> String {
        guard text.contains("&") else { return text }
        return text.replacing(/&(?:#([0-9]{1,7})|#[xX]([0-9a-fA-F]{1,6})|([A-Za-z]{2,8}));/) {
            match in
            let number = match.1.flatMap { UInt32($0) } ?? match.2.flatMap { UInt32($0, radix: 16) }
            let scalar = number.flatMap(Unicode.Scalar.init).flatMap {
                $0.properties.generalCategory == .control ? nil : String($0)
            }
            return scalar ?? match.3.flatMap { named[$0] } ?? String(match.0)
        }
    }
}
