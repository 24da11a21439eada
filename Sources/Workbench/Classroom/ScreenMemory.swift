/// The last `output` messages of a seat, for a browser that connects later.
struct ScreenMemory {
    private(set) var lines: ArraySlice<String> = []
    private var byteCount = 0

    mutating func add(_ line: String) {
        lines.append(line)
        byteCount += line.utf8.count
        while byteCount > Defaults.screenBytes { byteCount -= lines.removeFirst().utf8.count }
    }
}
