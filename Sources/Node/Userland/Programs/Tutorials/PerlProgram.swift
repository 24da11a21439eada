/// `perl -Mbignum=bpi -wle 'print bpi(2000)'`: prints digits of π, the usual Job example in courses.
///
/// Differs: `perl` runs only the one-liner that prints π; any other script fails with an error.
struct PerlProgram: Applet {
    static let usage = "-Mbignum=bpi -wle 'print bpi(N)'"
    /// The maximum number of digits. Even a real computer would take too long for more.
    private static let digitsMax = 10_000

    func main(_ call: Call) async throws -> Int32 {
        let script = (call.arguments.last ?? "").filter { $0 != " " && $0 != ";" }
        guard script.hasPrefix("printbpi("), script.hasSuffix(")"),
            let count = Int(script.dropFirst(9).dropLast()), (1...Self.digitsMax).contains(count)
        else {
            throw AppletFailure(
                "Kubarium's image computes pi and nothing else: perl \(Self.usage)", status: 2)
        }
        try await call.print(Pi.digits(count))
        return 0
    }
}

/// Computes π with John Machin's formula of 1706: 16 arctan 1/5 - 4 arctan 1/239.
enum Pi {
    /// The first `count` digits, with the last one rounded: `3.142` for a count of 4.
    static func digits(_ count: Int) -> String {
        // Two extra words absorb the truncation error of the divisions.
        let words = count / Fraction.digitsPerWord + 3
        var sum = Fraction.arctangent(of: 5, words)
        sum.multiply(by: 4)
        sum.subtract(Fraction.arctangent(of: 239, words))
        sum.multiply(by: 4)
        var digits = sum.digits.prefix(count + 1)
        let isRoundedUp = digits.removeLast() >= 5
        if isRoundedUp, let last = digits.lastIndex(where: { $0 != 9 }) {
            digits[last] += 1
            for index in digits.indices where index > last { digits[index] = 0 }
        }
        let text = digits.map(String.init).joined()
        return count == 1 ? text : text.prefix(1) + "." + text.dropFirst()
    }

    /// A number below 10 with many decimal places. The first machine word holds the integer part.
    private struct Fraction {
        static let digitsPerWord = 9
        private static let base: UInt64 = 1_000_000_000
        private var words: [UInt64]

        /// Computes arctan(1/x) with the series 1/x - 1/3x³ + 1/5x⁵ - ...
        static func arctangent(of x: UInt64, _ count: Int) -> Fraction {
            var power = Fraction(words: [1] + Array(repeating: 0, count: count))
            power.divide(by: x)
            var sum = power
            var odd: UInt64 = 1
            while power.words.contains(where: { $0 != 0 }) {
                power.divide(by: x * x)
                odd += 2
                var term = power
                term.divide(by: odd)
                if odd % 4 == 3 { sum.subtract(term) } else { sum.add(term) }
            }
            return sum
        }

        mutating func divide(by divisor: UInt64) {
            var rest: UInt64 = 0
            for index in words.indices {
                let part = rest * Self.base + words[index]
                words[index] = part / divisor
                rest = part % divisor
            }
        }

        mutating func multiply(by factor: UInt64) {
            var carry: UInt64 = 0
            for index in words.indices.reversed() {
                let part = words[index] * factor + carry
                words[index] = part % Self.base
                carry = part / Self.base
            }
            words[0] += carry * Self.base
        }

        mutating func add(_ other: Fraction) {
            var carry: UInt64 = 0
            for index in words.indices.reversed() {
                let part = words[index] + other.words[index] + carry
                words[index] = part % Self.base
                carry = part / Self.base
            }
        }

        mutating func subtract(_ other: Fraction) {
            var borrow: UInt64 = 0
            for index in words.indices.reversed() {
                let part = words[index] + Self.base - other.words[index] - borrow
                words[index] = part % Self.base
                borrow = part < Self.base ? 1 : 0
            }
        }

        /// The digit before the point, then the decimals.
        var digits: [UInt8] {
            [UInt8(words[0])]
                + words.dropFirst().flatMap { word in
                    String(word + Self.base).utf8.dropFirst().map { $0 - 48 }
                }
        }
    }
}
