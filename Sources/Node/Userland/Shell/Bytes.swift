/// The characters that shells and text tools give a meaning to.
extension UInt8 {
    static let newline = UInt8(ascii: "\n")
    static let space = UInt8(ascii: " ")
    static let tab = UInt8(ascii: "\t")
    static let carriageReturn = UInt8(ascii: "\r")
    static let backslash = UInt8(ascii: "\\")
    static let singleQuote = UInt8(ascii: "'")
    static let doubleQuote = UInt8(ascii: "\"")
    static let dollar = UInt8(ascii: "$")
    static let backquote = UInt8(ascii: "`")

    var isDigit: Bool { self >= 48 && self <= 57 }
    var isUpper: Bool { self >= 65 && self <= 90 }
    var isLower: Bool { self >= 97 && self <= 122 }
    var isLetter: Bool { isUpper || isLower }
    var isAlphanumeric: Bool { isLetter || isDigit }
    var isBlank: Bool { self == .space || self == .tab }
    /// Whether this is one of the six white-space characters of C's `isspace`.
    var isSpace: Bool { self == .space || (self >= 9 && self <= 13) }
    var isPrintable: Bool { self >= 32 && self < 127 }
    var isNameStart: Bool { isLetter || self == UInt8(ascii: "_") }
    var isNamePart: Bool { isNameStart || isDigit }
    var isShellOperator: Bool { Self.shellOperators[Int(self)] }
    private static let shellOperators = (0...UInt8.max).map("&|;<>()".utf8.contains)
    var lowered: UInt8 { isUpper ? self + 32 : self }
    var uppered: UInt8 { isLower ? self - 32 : self }

    var hexValue: Int? {
        switch self {
        case 48...57: Int(self) - 48
        case 65...70: Int(self) - 55
        case 97...102: Int(self) - 87
        default: nil
        }
    }
}

/// Decodes bytes as UTF-8, and replaces invalid sequences.
func text(_ bytes: some Sequence<UInt8>) -> String { String(decoding: Array(bytes), as: UTF8.self) }

extension String {
    /// The string's UTF-8 bytes.
    package var bytes: [UInt8] { Array(utf8) }

    /// Whether the string is a valid variable name.
    var isShellName: Bool {
        guard let first = utf8.first, first.isNameStart else { return false }
        return utf8.allSatisfy(\.isNamePart)
    }

    /// Padded with spaces on the right to `width` characters.
    package func leftAligned(_ width: Int) -> String {
        let count = unicodeScalars.count
        return count >= width ? self : self + String(repeating: " ", count: width - count)
    }

    /// Padded with spaces on the left to `width` characters.
    package func rightAligned(_ width: Int) -> String {
        let count = unicodeScalars.count
        return count >= width ? self : String(repeating: " ", count: width - count) + self
    }
}

extension Array where Element == UInt8 {
    /// Like `lines`, with `end` as the line terminator.
    func lines(endingIn end: UInt8) -> [ArraySlice<UInt8>] {
        split(separator: end, omittingEmptySubsequences: false).dropLast(
            isEmpty || last == end ? 1 : 0)
    }

    /// The lines, without their newlines. A final newline does not start another line.
    var lines: [ArraySlice<UInt8>] { lines(endingIn: .newline) }
}
