import Machine
import Simulation
import PodNetwork
import API
import AddOnSupport
import PromQL
import Userland

/// A client of Prometheus' HTTP API.
struct PrometheusClient: Sendable {
    let url: String
    let web: WebClient

    /// Calls `endpoint`, and returns the `data` field of the response.
    func ask(_ endpoint: String, _ parameters: [URLQuery.Pair]) async throws -> Value {
        let response = try await web.get(
            "\(url.hasSuffix("/") ? url : url + "/")api/v1/\(endpoint)?\(URLQuery.format(parameters))"
        )
        let answer = try? JSONParser.parse(response.body)
        guard let data = answer["data"] else {
            throw QueryError(
                "\(answer["errorType"].string ?? "bad_response"): \(answer["error"].string ?? response.reason)"
            )
        }
        return data
    }
}

extension Labels {
    /// The series as text, such as `up{job="web"}`.
    var title: String { self[Self.name] + unnamed.description }
}

/// Implements `promtool query instant SERVER QUERY` and `promtool check config FILE`.
func runPromtool(_ container: AddOnContainer) async throws {
    let process = container.process
    let words = Array(container.process.arguments.dropFirst())
    if words.starts(with: ["check", "config"]), words.count == 3 {
        _ = try PrometheusConfiguration(at: words[2], process)
        return try await process.output.write(
            " SUCCESS: \(words[2]) is valid prometheus config file syntax\n")
    }
    guard words.starts(with: ["query", "instant"]), words.count == 4 else {
        throw StartFailure(
            "usage: promtool query instant SERVER 'QUERY' | check config FILE\nOther commands are not supported by Kubarium."
        )
    }
    let data: Value
    do {
        data = try await PrometheusClient(url: words[2], web: container.web).ask(
            "query", [("query", words[3])])
    } catch { throw StartFailure("query error: \(error)") }
    func text(_ point: Value?) -> String {
        "\(point.array?.last?.string ?? "") @[\(point.array?.first?.scalarText ?? "")]"
    }
    guard data["resultType"] == "vector" || data["resultType"] == "matrix" else {
        return try await process.output.write("scalar: \(text(data["result"]))\n")
    }
    let lines = (data["result"].array ?? []).map { series in
        let values =
            series["values"].array?.map { "\n" + text($0) }.joined() ?? " " + text(series["value"])
        return Labels(series.textMap("metric")).title + " =>" + values
    }
    try await process.output.write(lines.joined(separator: "\n") + "\n")
}
