/// Divides the requests of a record among the columns of a strip.
///
/// Each column covers one second if that fits. Otherwise the longest periods without any change are
/// folded into one column each. If that is still too wide, each column covers several seconds.
struct TrafficColumns {
    struct Column {
        let requests: Range<Int>
        let isFolded: Bool
    }

    /// How many columns stay unfolded on each side of an event.
    private static let margin = 2

    let columns: [Column]
    /// The seconds that an unfolded column covers.
    let seconds: Int

    /// At most `width` columns; `width` is at least 20.
    init(_ record: TrafficRecord, width: Int) {
        let spans = record.tallies().map(\.requests) + record.outages
        let events = [0, record.count - 1] + spans.flatMap { [$0.lowerBound, $0.upperBound] }
        var seconds = 1
        var columns = Self.columns(events.sorted(), seconds: seconds, width: width)
        while columns == nil {
            seconds *= 2
            columns = Self.columns(events.sorted(), seconds: seconds, width: width)
        }
        self.seconds = seconds
        self.columns = columns ?? []
    }

    /// The columns; nil if they exceed `width`. `events` are sorted request numbers, including the
    /// first and the last.
    private static func columns(_ events: [Int], seconds: Int, width: Int) -> [Column]? {
        let size = seconds * TrafficRecord.requestsPerSecond
        let places = events.map { $0 / size }
        let total = (places.last ?? 0) + 1
        let quiet = zip(places, places.dropFirst()).compactMap { earlier, later in
            later - earlier > 2 * margin + 2 ? earlier + margin + 1..<later - margin : nil
        }
        var folds: [Range<Int>] = []
        var needed = total
        for stretch in quiet.sorted(by: { $0.count > $1.count }) where needed > width {
            folds.append(stretch)
            needed -= stretch.count - 1
        }
        guard needed <= width else { return nil }
        var columns: [Column] = []
        var place = 0
        while place < total {
            let end = folds.first { $0.lowerBound == place }?.upperBound ?? place + 1
            columns.append(Column(requests: place * size..<end * size, isFolded: end > place + 1))
            place = end
        }
        return columns
    }
}
