package import Phrases
import Simulation

/// What plain `traffic` prints for one Service: a strip with a row for each pod, then the totals and the causes.
struct TrafficText {
    private static let width = 79
    private static let longestLabel = 32
    /// With more pods than this, the strip has a row for each version.
    private static let podRows = 12

    private struct Row {
        let label: String
        var mark: Character = "#"
        /// The outcomes that the row shows; none for a heading.
        var outcomes: Set<TrafficOutcome> = []
    }

    private let target: TrafficTarget
    private let isRunning: Bool
    private let record: TrafficRecord
    private let summary: TrafficSummary
    private let language: Language
    private let secondsFromUTC: Int

    init(_ generator: TrafficGenerator, language: Language, secondsFromUTC: Int) {
        target = generator.target
        isRunning = generator.isRunning
        record = generator.record
        summary = TrafficSummary(record)
        self.language = language
        self.secondsFromUTC = secondsFromUTC
    }

    var lines: [String] {
        let rate = TrafficRecord.requestsPerSecond
        let time = GoDuration.text(.seconds(record.count / rate))
        let heading =
            Phrase(
                "\(target.title): \(rate) requests a second for \(time)",
                "\(target.title)：每秒 \(rate) 个请求，共 \(time)")
            + (isRunning ? "" : Phrase(", stopped", "，已停止"))
        return [heading.text(in: language)] + (record.count > 0 ? strip + [""] + totals : [])
    }

    // MARK: - The strip

    private var rows: [Row] {
        let answers = summary.versions.flatMap { version in
            let backends = summary.backends.filter { $0.version == version }
            guard summary.backends.count <= Self.podRows else {
                let outcomes = Set(backends.map(TrafficOutcome.answered))
                return [Row(label: Self.label(version), outcomes: outcomes)]
            }
            return [Row(label: version)]
                + backends.map {
                    Row(label: "  " + Self.label($0.pod), outcomes: [.answered(by: $0)])
                }
        }
        let failures = Set(summary.failures.map { TrafficOutcome.failed($0.cause) })
        let label = Phrase("failed", "失败").text(in: language)
        return answers + [Row(label: label, mark: "x", outcomes: failures)]
    }

    /// Truncates a long name at its start, because names of pods and images differ at their ends.
    private static func label(_ name: String) -> String {
        name.count <= longestLabel ? name : "..." + name.suffix(longestLabel - 3)
    }

    private var strip: [String] {
        let rows = rows
        let drawn = rows.filter { $0.mark == "x" || !$0.outcomes.isEmpty }
        let indent = (drawn.map { TextWidth.columns($0.label) }.max() ?? 0) + 2
        let layout = TrafficColumns(record, width: Self.width - indent)
        let contents = layout.columns.map { Set(record.tallies(in: $0.requests).map(\.outcome)) }
        let lines = rows.map { row in
            let marks = zip(layout.columns, contents).map { column, outcomes -> Character in
                if outcomes.isDisjoint(with: row.outcomes) { return row.mark == "x" ? "." : " " }
                return column.isFolded ? "~" : row.mark
            }
            guard let last = marks.lastIndex(where: { $0 != " " }) else { return row.label }
            return Self.padded(row.label, to: indent) + String(marks[...last])
        }
        let folded = layout.columns.contains(where: \.isFolded)
        let step = GoDuration.text(.seconds(layout.seconds))
        let legend =
            Phrase("# answered   x failed   a column is \(step)", "# 已应答   x 失败   每列 \(step)")
            + (folded ? Phrase("   ~ the same for a while", "   ~ 一段时间内没有变化") : "")
        return ["", axis(layout, indent: indent)] + lines + ["", legend.text(in: language)]
    }

    /// Returns the time axis. If there is room, the first column and each column after a fold get a label.
    private func axis(_ layout: TrafficColumns, indent: Int) -> String {
        var line = ""
        for (index, column) in layout.columns.enumerated()
        where index == 0 || layout.columns[index - 1].isFolded {
            let time = "|" + clockTime(record.instant(of: column.requests.lowerBound))
            if line.count < indent + index, indent + index + time.count <= Self.width {
                line = Self.padded(line, to: indent + index) + time
            }
        }
        return line
    }

    private static func padded(_ text: String, to width: Int) -> String {
        text + String(repeating: " ", count: max(0, width - TextWidth.columns(text)))
    }

    private func clockTime(_ instant: SimulatedInstant) -> String {
        String(CivilTime(instant, secondsFromUTC: secondsFromUTC).rfc3339.dropFirst(11).prefix(8))
    }

    // MARK: - The totals

    private var totals: [String] {
        var total = Phrase(
            "\(summary.answered) answered, \(summary.failed) failed.",
            "\(summary.answered) 个已应答，\(summary.failed) 个失败。")
        if let outage = summary.longestOutage {
            let length = GoDuration.text(outage.length)
            let start = clockTime(outage.start)
            total =
                total
                + Phrase(
                    " Longest outage: \(length), from \(start).", "最长故障：\(length)，始于 \(start)。")
        }
        let indent = String(summary.failed).count + 4
        let causes = summary.failures.flatMap { failure in
            TextWidth.wrap(failure.cause.sentence.text(in: language), to: Self.width - indent)
                .enumerated().map { index, line in
                    Self.padded(index == 0 ? "  \(failure.count)" : "", to: indent) + line
                }
        }
        return [total.text(in: language)] + causes
    }
}

extension TrafficTarget {
    /// The target's title, such as `service/web:80`. It includes `-n` if the namespace is not `default`.
    var title: String {
        "service/\(service):\(port)" + (namespace == "default" ? "" : " -n \(namespace)")
    }
}

extension TrafficOutcome.Cause {
    /// What has happened to the requests.
    package var sentence: Phrase {
        switch self {
        case .noReadyPod:
            Phrase("The Service had no ready pod.", "Service 没有就绪的 Pod。")
        case .notListening:
            Phrase(
                "A pod counted as ready before its server was listening.",
                "Pod 的服务器还没有监听，Pod 就已被视为就绪。")
        case .podEnded:
            Phrase(
                "A pod had ended, but kube-proxy's rule still led to it.",
                "Pod 已经结束，但 kube-proxy 的规则仍指向它。")
        case .nodeDown:
            Phrase(
                "A node was unreachable, but its pods still counted as ready.",
                "节点已无法访问，但其上的 Pod 仍被视为就绪。")
        case .containerEnded:
            Phrase(
                "A container had exited, but kube-proxy's rule still led to its pod.",
                "容器已经退出，但 kube-proxy 的规则仍指向它的 Pod。")
        case .wrongPort:
            Phrase(
                "The pod listened, but not at the Service's targetPort on its own address.",
                "Pod 在监听，但不是在自身地址上监听 Service 的 targetPort。")
        case .httpError:
            Phrase(
                "The server answered with an error (status 400 or higher).",
                "服务器返回了错误（状态码 400 及以上）。")
        case .noResponse:
            Phrase(
                "The server took the connection, but sent no HTTP response within 1s.",
                "服务器接受了连接，但 1 秒内没有返回 HTTP 响应。")
        case .networkPolicy:
            Phrase("A NetworkPolicy dropped the request.", "NetworkPolicy 丢弃了请求。")
        case .noService:
            Phrase("The Service had been deleted.", "Service 已被删除。")
        case .noRule:
            Phrase(
                "kube-proxy had written no rule for the Service's address and port.",
                "kube-proxy 没有为 Service 的地址和端口写入规则。")
        case .network:
            Phrase(
                "The network lost the request; curl and then `why` show where.",
                "请求在网络中丢失；先用 curl，再用 `why` 可查看位置。")
        }
    }
}
