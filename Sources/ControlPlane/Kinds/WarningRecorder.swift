import API
import Encoding
package import Simulation

/// Collects the warnings for a request's client; they are sent even if the request fails.
///
/// Each stage of the request adds its warnings. They are kept if a later stage rejects the request.
///
/// Upstream: kubernetes apiserver/pkg/warning/context.go,
/// apiserver/pkg/endpoints/filters/warning.go.
package final class WarningRecorder: Sendable {
    /// The maximum total length of all warnings, in characters.
    private static let lengthMax = 4 * 1024
    /// The number of characters to which each warning is truncated if the total is too long.
    private static let shortLengthMax = 256
    /// Pairwise checks stop after this many warnings, which is more than one response can show.
    static let countMax = 1024

    private let state: Confined<State>

    private struct State {
        var texts: [String] = []
        var seen: Set<String> = []
    }

    package init(_ simulation: Simulation) { state = Confined(simulation, State()) }

    /// The warnings without duplicates, in the order in which they were added.
    package var texts: [String] { state.value.texts }

    package func add(_ texts: [String]) {
        for text in texts where state.value.seen.insert(text).inserted {
            state.value.texts.append(text)
        }
    }

    /// The values of the `Warning` headers. They are truncated if the warnings would overflow a client's buffers.
    package var headers: [String] {
        texts.isEmpty ? [] : shownTexts.map { "299 - \(GoText.quoted($0))" }
    }

    private var shownTexts: [String] {
        if texts.reduce(0, { $0 + $1.unicodeScalars.count }) <= Self.lengthMax { return texts }
        var length = 0
        return texts.map { String($0.unicodeScalars.prefix(Self.shortLengthMax)) }.prefix { text in
            defer { length += text.unicodeScalars.count }
            return length < Self.lengthMax
        }
    }
}
