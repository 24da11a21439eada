/// The characters that one position of a pattern accepts.
package struct ScalarSet: Sendable {
    private var ranges: [ClosedRange<UInt32>] = []
    /// Predicates for non-ASCII characters, for classes such as `[:alpha:]`.
    private var tests: [@Sendable (Unicode.Scalar) -> Bool] = []
    var isNegated = false
    var ignoresCase = false
    /// A bitmap of the ASCII members, which `settled` computes.
    private var low: UInt64 = 0
    private var high: UInt64 = 0

    init(_ ranges: [ClosedRange<UInt32>] = [], isNegated: Bool = false) {
        self.ranges = ranges
        self.isNegated = isNegated
    }

    /// The ASCII characters of the POSIX class `name`, such as `alpha`.
    package static func members(ofClass name: String) -> [ClosedRange<UInt32>]? {
        switch name {
        case "alpha": [65...90, 97...122]
        case "digit": [48...57]
        case "alnum": [48...57, 65...90, 97...122]
        case "word": [48...57, 65...90, 95...95, 97...122]
        case "upper": [65...90]
        case "lower": [97...122]
        case "space": [9...13, 32...32]
        case "blank": [9...9, 32...32]
        case "punct": [33...47, 58...64, 91...96, 123...126]
        case "print": [32...126]
        case "graph": [33...126]
        case "cntrl": [0...31, 127...127]
        case "xdigit": [48...57, 65...70, 97...102]
        default: nil
        }
    }

    init?(className name: String) {
        guard let members = Self.members(ofClass: name) else { return nil }
        ranges = members
        switch name {
        case "alpha", "alnum", "word": tests = [{ $0.properties.isAlphabetic }]
        case "upper": tests = [{ $0.properties.isUppercase }]
        case "lower": tests = [{ $0.properties.isLowercase }]
        case "print", "graph": tests = [{ $0.value > 0xa0 }]
        default: break
        }
    }

    mutating func add(_ range: ClosedRange<UInt32>) { ranges.append(range) }

    mutating func add(_ other: ScalarSet) { tests.append(other.decides) }

    /// A copy of this set that is prepared for calls to `contains`.
    func settled(ignoresCase: Bool) -> ScalarSet {
        var set = self
        set.ignoresCase = ignoresCase
        if tests.isEmpty {
            for range in ranges where range.lowerBound < 128 {
                for code in range.clamped(to: 0...127) {
                    if code < 64 { set.low |= 1 << code } else { set.high |= 1 << (code - 64) }
                }
            }
            // The lowercase letters are 32 bits above the uppercase letters.
            let letters = (set.high | set.high >> 32) & 0x7ff_fffe
            if ignoresCase { set.high |= letters | letters << 32 }
            if isNegated {
                set.low = ~set.low
                set.high = ~set.high
            }
            return set
        }
        for code in 0..<128 as Range<UInt8> where set.decides(Unicode.Scalar(code)) {
            if code < 64 { set.low |= 1 << code } else { set.high |= 1 << (code - 64) }
        }
        return set
    }

    func contains(ascii code: UInt8) -> Bool {
        (code < 64 ? low >> code : high >> (code - 64)) & 1 == 1
    }

    @Sendable func decides(_ scalar: Unicode.Scalar) -> Bool {
        func has(_ scalar: Unicode.Scalar) -> Bool {
            ranges.contains { $0.contains(scalar.value) } || tests.contains { $0(scalar) }
        }
        let others =
            ignoresCase
            ? scalar.properties.lowercaseMapping + scalar.properties.uppercaseMapping : ""
        return (has(scalar) || others.unicodeScalars.contains(where: has)) != isNegated
    }
}
