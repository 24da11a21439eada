import Encoding

/// Floating-point numbers as Go prints them.
package enum GoNumber {
    /// Formats a float64 as `encoding/json` does: plain digits from 1e-6 up to 1e21, otherwise with an exponent.
    package static func json(_ number: Double) -> String {
        let magnitude = abs(number)
        let isPlain = magnitude == 0 || (magnitude >= 1e-6 && magnitude < 1e21)
        return isPlain ? plain(number) : scientific(number, exponentDigitsMin: 1)
    }

    /// The number after a round trip through Go's JSON encoder: 80.0 becomes 80.
    static func reread(_ number: Double) -> Value {
        Int64(json(number)).map(Value.int) ?? .double(number)
    }

    /// Like `%.1f`, with `digits` decimal places. Numbers of 1e15 or more use the general format.
    package static func fixed(_ number: Double, digits: Int) -> String {
        guard number.isFinite, number.magnitude < 1e15 else { return GoText.plain(.double(number)) }
        var scale: Int128 = 1
        for _ in 0..<min(digits, 18) { scale *= 10 }
        let scaled = Int128((number.magnitude * Double(scale)).rounded(.toNearestOrEven))
        let (whole, fraction) = scaled.quotientAndRemainder(dividingBy: scale)
        let places = String(String(fraction + scale).dropFirst())
        return (number < 0 ? "-" : "") + String(whole) + (digits > 0 ? "." + places : "")
    }

    /// The shortest decimal form, with an exponent for large (from 1e21) or tiny numbers.
    package static func shortest(_ number: Double) -> String {
        let (_, digits, exponent) = parts(number)
        let isPlain = exponent >= -4 && exponent < max(21, digits.count)
        return isPlain ? plain(number) : scientific(number, exponentDigitsMin: 2)
    }

    /// Formats a number like Go's `%v` and `%g`, which use an exponent for a million or more.
    package static func general(_ number: Double) -> String {
        guard number.isFinite else { return number.isNaN ? "NaN" : number < 0 ? "-Inf" : "+Inf" }
        return (-4..<6).contains(parts(number).exponent)
            ? plain(number) : scientific(number, exponentDigitsMin: 2)
    }

    /// Splits a number into its sign, its significant digits, and the decimal exponent of the first digit.
    private static func parts(_ number: Double) -> (sign: String, digits: String, exponent: Int) {
        let sign = number.sign == .minus ? "-" : ""
        let text = abs(number).description
        let halves = text.split(separator: "e", maxSplits: 1)
        let mantissa = halves[0].split(separator: ".", maxSplits: 1)
        let whole = mantissa[0]
        let fraction = mantissa.count > 1 ? mantissa[1] : ""
        var exponent = (halves.count > 1 ? Int(halves[1]) ?? 0 : 0) + whole.count - 1
        var digits = Substring(whole + fraction)
        while digits.count > 1, digits.first == "0" {
            digits.removeFirst()
            exponent -= 1
        }
        while digits.count > 1, digits.last == "0" { digits.removeLast() }
        return (sign, String(digits), digits == "0" ? 0 : exponent)
    }

    private static func plain(_ number: Double) -> String {
        let (sign, digits, exponent) = parts(number)
        if exponent < 0 {
            return sign + "0." + String(repeating: "0", count: -exponent - 1) + digits
        }
        if digits.count <= exponent + 1 {
            return sign + digits + String(repeating: "0", count: exponent + 1 - digits.count)
        }
        return sign + digits.prefix(exponent + 1) + "." + digits.dropFirst(exponent + 1)
    }

    private static func scientific(_ number: Double, exponentDigitsMin: Int) -> String {
        let (sign, digits, exponent) = parts(number)
        let fraction = digits.count > 1 ? "." + digits.dropFirst() : ""
        var power = String(abs(exponent))
        // Go writes two exponent digits. Its JSON encoder shortens e-09 to e-9, but not e+09.
        if power.count < 2, exponentDigitsMin > 1 || exponent > 0 { power = "0" + power }
        return sign + digits.prefix(1) + fraction + (exponent < 0 ? "e-" : "e+") + power
    }
}
