import PageBridge

/// The end of what a terminal has printed, for a browser that connects later.
struct ScreenMemory {
    private(set) var bytes: [UInt8] = []

    mutating func add(_ output: some Sequence<UInt8>) {
        bytes += output
        if bytes.count > 2 * Defaults.screenBytes {
            let kept = bytes.suffix(Defaults.screenBytes).drop { $0 != 10 }
            bytes = Array(PaneMark.last(in: bytes[..<kept.startIndex]) + kept)
        }
    }
}
