import API
import Encoding
import Simulation

/// Prometheus' notations for numbers, durations and scraped pages.
package enum PromText {
    /// The shortest decimal text that parses back to `value`.
    package static func number(_ value: Double) -> String {
        value.isNaN
            ? "NaN" : value.isInfinite ? (value > 0 ? "+Inf" : "-Inf") : GoNumber.json(value)
    }

    /// Parses a duration such as `1h30m` into milliseconds.
    package static func duration(_ text: String) -> Int? {
        let units: [Substring: Int] = [
            "ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000, "w": 604_800_000,
            "y": 31_536_000_000,
        ]
        var total = 0
        var rest = text[...]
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

    /// The longest accepted duration: 100 years, in milliseconds.
    private static let durationMax = 3_153_600_000_000

    /// Reads a page in the text exposition format; timestamps are ignored.
    package static func samples(_ page: [UInt8]) throws(QueryError) -> [Sample] {
        var samples: [Sample] = []
        for line in String(decoding: page, as: UTF8.self).parts(between: "\n", omittingEmpty: true)
        where line.utf8.first != UInt8(ascii: "#") {
            if let sample = known(line) {
                samples.append(sample)
            } else if let sample = try read(line) {
                samples.append(sample)
            }
        }
        return samples
    }

    /// A fast path for lines that end with a space followed by the value. The metric name and the labels do not change
    /// between scrapes, so they are parsed once and cached.
    private static func known(_ line: String) -> Sample? {
        guard line.utf8.count <= rememberedBytes,
            let blank = line.utf8.lastIndex(of: UInt8(ascii: " ")),
            let value = Double(line[line.utf8.index(after: blank)...]),
            let labels = series[String(line[..<blank])]
        else { return nil }
        return Sample(labels, value)
    }

    private static let rememberedBytes = 500
    private static let series = Memo<String, Labels?>(capacity: 4096) { text in
        var scanner = Scanner(ArraySlice(text.utf8))
        let labels = scanner.series()
        // If the line contains `#`, its last number may belong to a comment or an exemplar.
        return scanner.isAtEnd && !text.utf8.contains(UInt8(ascii: "#")) ? labels : nil
    }

    /// Parses one line; returns nil for a blank line.
    private static func read(_ line: String) throws(QueryError) -> Sample? {
        var scanner = Scanner(ArraySlice(line.utf8))
        if scanner.isAtEnd { return nil }
        guard let labels = scanner.series(), let value = Double(scanner.take { $0 > 32 }) else {
            let start = String(decoding: line.utf8.prefix(60), as: UTF8.self)
            throw QueryError("expected a metric and its value, got \(GoText.quoted(start))")
        }
        return Sample(labels, value)
    }
}

extension Scanner {
    fileprivate mutating func series() -> Labels? {
        guard let name = name(), let matchers = try? matchers() else { return nil }
        var labels = Labels([Labels.name: name])
        for matcher in matchers { labels[matcher.name] = matcher.value }
        return labels
    }
}

/// An error from parsing a text or evaluating a query.
package struct QueryError: Error, CustomStringConvertible {
    package let description: String

    /// Creates an error with the message `description`.
    package init(_ description: String) { self.description = description }
}
