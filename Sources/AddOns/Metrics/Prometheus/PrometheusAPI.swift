import API
import Encoding
import PodNetwork
import PromQL
import Simulation
import Userland

/// Answers one request below `/api/v1`.
struct PrometheusAPI {
    let store: SeriesStore
    let configuration: PrometheusConfiguration
    /// The current time. All times in this type are in milliseconds.
    let now: Int
    let form: FormFields

    private struct BadData: Error {
        let text: String

        init(_ parameter: String?, _ text: String) {
            self.text = (parameter.map { "invalid parameter \"\($0)\": " } ?? "") + text
        }
    }

    func answer(_ path: String) -> HTTPResponse {
        do {
            guard path.hasPrefix("/api/v1/"),
                let data = try data(path.split(separator: "/").dropFirst(2).map(String.init))
            else { return .notFound }
            return .json(["status": "success", "data": data])
        } catch let error as BadData {
            return .json(
                ["status": "error", "errorType": "bad_data", "error": .string(error.text)],
                status: 400)
        } catch {
            return .json(
                ["status": "error", "errorType": "execution", "error": .string("\(error)")],
                status: 422)
        }
    }

    private func data(_ words: [String]) throws -> Value? {
        func distinct(_ texts: [String]) -> Value {
            .array(Set(texts).subtracting([""]).sorted().map(Value.string))
        }
        switch words.first {
        case "query":
            let time = form["time"] == nil ? now : try time("time")
            return try query("query").evaluate(in: store, at: time).json(at: time)
        case "query_range": return try range()
        case "series":
            guard form["match[]"] != nil else {
                throw BadData(nil, "no match[] parameter provided")
            }
            return .array(try series().map(\.json))
        case "labels": return distinct(try series().flatMap(\.pairs).map(\.key))
        case "label" where words.count == 3: return distinct(try series().map { $0[words[1]] })
        case "targets": return ["activeTargets": .array(configuration.jobs.flatMap(targets))]
        case "rules": return ["groups": .array(configuration.groups.map(\.json))]
        case "alerts":
            return ["alerts": .array(configuration.groups.flatMap(\.rules).flatMap(\.alerts))]
        default: return nil
        }
    }

    private func query(_ name: String) throws -> Query {
        do { return try Query(form[name] ?? "") } catch { throw BadData(name, error.description) }
    }

    private func series() throws -> [Labels] {
        form["match[]"] == nil
            ? store.allLabels : store.allLabels.filter(try query("match[]").selects)
    }

    private static func milliseconds(_ seconds: String) -> Int? {
        Double(seconds).flatMap { abs($0) < 1e12 ? Int(($0 * 1000).rounded()) : nil }
    }

    private func time(_ name: String) throws -> Int {
        let text = form[name] ?? ""
        if let time = Self.milliseconds(text) { return time }
        guard let date = CivilTime(rfc3339: text) else {
            throw BadData(
                name,
                (name == "time" ? "Invalid time value for 'time': " : "")
                    + "cannot parse \(GoText.quoted(text)) to a valid timestamp")
        }
        return Int(date.secondsSinceEpoch) * 1000 + date.nanosecond / 1_000_000
    }

    private func range() throws -> Value {
        let start = try time("start")
        let end = try time("end")
        let text = form["step"] ?? ""
        guard start <= end else {
            throw BadData("end", "end timestamp must not be before start time")
        }
        guard let step = Self.milliseconds(text) ?? PromText.duration(text), step > 0 else {
            throw BadData("step", "cannot parse \(GoText.quoted(text)) to a valid duration")
        }
        guard (end - start) / step <= 11_000 else {
            throw BadData(
                nil,
                "exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)"
            )
        }
        let query = try query("query")
        if let type = query.unplottableType {
            throw BadData(
                nil,
                "invalid expression type \"\(type)\" for range query, must be Scalar or instant Vector"
            )
        }
        return try query.evaluate(in: store, over: start...end, step: step).json(at: end)
    }

    private func targets(of job: ScrapeJob) -> [Value] {
        job.targets.value.map {
            [
                "discoveredLabels": $0.discovered.json, "labels": $0.labels.json,
                "scrapePool": .string(job.name), "scrapeUrl": .string($0.url),
                "lastError": .string($0.error), "health": $0.error.isEmpty ? "up" : "down",
            ]
        }
    }
}
