/// Formats an id with Go's `%16x`, as etcdctl prints member and cluster ids in sentences.
func paddedID(_ id: UInt64) -> String {
    let digits = String(id, radix: 16)
    return String(repeating: " ", count: max(0, 16 - digits.count)) + digits
}

/// A human-readable size, in powers of 1000: `7.1 MB`, `25 kB`.
///
/// Upstream: dustin/go-humanize `Bytes`.
func humanBytes(_ count: Int64) -> String {
    guard count >= 10 else { return "\(count) B" }
    var value = Double(count)
    var unit = 0
    while value >= 1000, unit < 5 {
        value = value / 1000
        unit += 1
    }
    let name = ["B", "kB", "MB", "GB", "TB", "PB"][unit]
    let tenths = Int((value * 10 + 0.5).rounded(.down))
    if tenths < 100 { return "\(tenths / 10).\(tenths % 10) \(name)" }
    return "\(Int((Double(tenths) / 10).rounded(.toNearestOrEven))) \(name)"
}
