import API
import Encoding

/// Prometheus' notations for numbers, durations and scraped pages.
package enum PromText {
    /// The shortest decimal that reads back as `value`.
    package static func number(_ value: Double) -> String {
        value.isNaN
            ? "NaN" : value.isInfinite ? (value > 0 ? "+Inf" : "-Inf") : GoNumber.json(value)
    }

    /// Reads `1h30m` as milliseconds.
    package static func duration(_ text: String) -> Int? {
        let units: [Substring: Int] = [
            "ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000, "w": 604_800_000,
            "y": 31_536_000_000,
        ]
        var (total, rest) = (0, text[...])
        repeat {
            let digits = rest.prefix(while: \.isNumber)
            let unit = rest.dropFirst(digits.count).prefix { !$0.isNumber }
            guard digits.count <= 8, let count = Int(digits), let size = units[unit] else {
                return nil
            }
            total += count * size
            rest = rest.dropFirst(digits.count + unit.count)
        } while !rest.isEmpty && total <= durationMax
        return total <= durationMax ? total : nil
    }

    /// A hundred years.
    private static let durationMax = 3_153_600_000_000

    /// Reads a page in the text exposition format; timestamps are ignored.
    package static func samples(_ page: [UInt8]) throws(QueryError) -> [Sample] {
        var samples: [Sample] = []
        for line in page.split(separator: UInt8(ascii: "\n")) where line.first != UInt8(ascii: "#")
        {
            var scanner = Scanner(line)
            if scanner.isAtEnd { continue }
            guard let name = scanner.name(), let matchers = try? scanner.matchers(),
                let value = Double(scanner.take { $0 > 32 })
            else {
                throw QueryError(
                    "expected a metric and its value, got \(GoText.quoted(String(decoding: line.prefix(60), as: UTF8.self)))"
                )
            }
            var labels = Labels([Labels.name: name])
            for matcher in matchers { labels[matcher.name] = matcher.value }
            samples.append(Sample(labels, value))
        }
        return samples
    }
}

/// Why a text cannot be read, or a query not be answered.
package struct QueryError: Error, CustomStringConvertible {
    package let description: String

    /// An error with this text.
    package init(_ description: String) { self.description = description }
}
