/// An output buffer that avoids `Array`'s checks on every write.
///
/// A pod takes four hundred writes for four thousand bytes, and a list has thousands of pods.
struct OutputBytes: ~Copyable {
    private var start: UnsafeMutablePointer<UInt8>
    private var capacity: Int
    private(set) var count = 0

    init(capacity: Int) {
        self.capacity = capacity
        start = .allocate(capacity: capacity)
    }

    deinit { start.deallocate() }

    /// A copy of the bytes written so far.
    var bytes: [UInt8] { Array(UnsafeBufferPointer(start: start, count: count)) }

    mutating func append(_ byte: UInt8) {
        reserve(1)
        start[count] = byte
        count += 1
    }

    mutating func append(_ piece: UnsafeBufferPointer<UInt8>) {
        guard let source = piece.baseAddress else { return }
        reserve(piece.count)
        (start + count).update(from: source, count: piece.count)
        count += piece.count
    }

    mutating func append(_ text: StaticString) {
        append(UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount))
    }

    mutating func append(_ text: String) {
        var text = text
        text.withUTF8 { append($0) }
    }

    mutating func append(_ byte: UInt8, times: Int) {
        reserve(times)
        (start + count).update(repeating: byte, count: times)
        count += times
    }

    /// Appends a copy of bytes that are already in the buffer.
    mutating func appendAgain(_ earlier: Range<Int>) {
        reserve(earlier.count)
        (start + count).update(from: start + earlier.lowerBound, count: earlier.count)
        count += earlier.count
    }

    /// Makes room for `more` bytes.
    mutating func reserve(_ more: Int) {
        if count + more > capacity { grow(to: max(2 * capacity, count + more)) }
    }

    @inline(never)
    private mutating func grow(to size: Int) {
        let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: size)
        larger.update(from: start, count: count)
        start.deallocate()
        start = larger
        capacity = size
    }
}
