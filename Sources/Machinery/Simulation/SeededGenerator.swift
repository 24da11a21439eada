/// A small, fast random number generator whose output depends only on its seed.
///
/// Source: S. Vigna, splitmix64. Do not use this generator for secrets that guard a real socket. Labs draw their keys
/// from it on purpose, because a lab must print the same bytes on every machine.
package struct SeededGenerator: RandomNumberGenerator, Sendable {
    private var state: UInt64

    package init(seed: UInt64) { state = seed }

    /// A separate generator for `stream`, so that draws from one stream never affect another.
    package init(seed: UInt64, stream: String) {
        var hash: UInt64 = 0xcbf2_9ce4_8422_2325
        for byte in stream.utf8 { hash = (hash ^ UInt64(byte)) &* 0x0000_0100_0000_01b3 }
        var mixer = SeededGenerator(seed: seed ^ hash)
        state = mixer.next()
    }

    package mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
        return mixed ^ (mixed >> 31)
    }

    /// `count` bytes, for keys and identifiers.
    package mutating func bytes(_ count: Int) -> [UInt8] {
        (0..<count).map { _ in UInt8(truncatingIfNeeded: next() >> 32) }
    }
}

/// A named stream of random values shared by the tasks of one cluster.
package final class RandomStream: Sendable {
    private struct Generators {
        let own: Confined<SeededGenerator>
        let forPeeks: Confined<SeededGenerator>
        let forChecks: Confined<SeededGenerator>
    }

    /// The operating system's cryptographically secure random numbers.
    package static let system = RandomStream()

    /// Nil for the stream `system`, which has no seed.
    private let generators: Generators?

    private var generator: Confined<SeededGenerator>? {
        switch Peek.current {
        case nil: generators?.own
        case .recorded: generators?.forChecks
        case .unrecorded: generators?.forPeeks
        }
    }

    private init() { generators = nil }

    init(_ simulation: Simulation, seed: UInt64, name: String) {
        generators = Generators(
            own: Confined(simulation, SeededGenerator(seed: seed, stream: name)),
            forPeeks: Confined(simulation, SeededGenerator(seed: ~seed, stream: name)),
            forChecks: Confined(simulation, SeededGenerator(seed: ~seed &+ 1, stream: name)))
    }

    /// Restarts the stream as in a simulation with `seed`.
    func restart(seed: UInt64, name: String) {
        generators?.own.value = SeededGenerator(seed: seed, stream: name)
    }

    package func int(in range: Range<Int>) -> Int {
        guard let generator else { return .random(in: range) }
        return .random(in: range, using: &generator.value)
    }

    package func double(in range: Range<Double>) -> Double {
        guard let generator else { return .random(in: range) }
        return .random(in: range, using: &generator.value)
    }

    package func bytes(_ count: Int) -> [UInt8] {
        if let generator { return generator.value.bytes(count) }
        let words = (0..<(count + 7) / 8).map { _ in UInt64.random(in: .min ... .max) }
        return words.withUnsafeBytes { Array($0.prefix(count)) }
    }

    /// A version-4 UUID in lower case, as the API server gives every object.
    package func uuid() -> String {
        var bytes = bytes(16)
        bytes[6] = bytes[6] & 0x0f | 0x40
        bytes[8] = bytes[8] & 0x3f | 0x80
        var text: [UInt8] = []
        text.reserveCapacity(36)
        for (position, byte) in bytes.enumerated() {
            if 4...10 ~= position, position.isMultiple(of: 2) { text.append(UInt8(ascii: "-")) }
            text.append(hexDigits[Int(byte >> 4)])
            text.append(hexDigits[Int(byte & 15)])
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// `length` characters for a generated name, excluding vowels and any digits that look like letters.
    ///
    /// Upstream: kubernetes apimachinery/pkg/util/rand `SafeEncodeString`'s alphabet.
    package func nameSuffix(_ length: Int = 5) -> String {
        String((0..<length).map { _ in nameAlphabet[int(in: 0..<nameAlphabet.count)] })
    }
}

private let hexDigits = Array("0123456789abcdef".utf8)
private let nameAlphabet = Array("bcdfghjklmnpqrstvwxz2456789")
