import PodNetwork
import API
import AddOnSupport
import Encoding
import Machine
import Simulation
import Userland

/// Sends the new lines of a node's `/var/log/containers` to Elasticsearch, every five seconds.
///
/// Differs: Fluentd reads no `fluent.conf`, only the variables `FLUENT_ELASTICSEARCH_HOST` and `_PORT`. It
/// takes a line's pod from the file's name, and has no buffer besides the log files.
struct Fluentd: Sendable {
    let container: AddOnContainer

    private static let directory = "/var/log/containers"
    /// The file that stores the time through which logs have been sent, so that a new pod does not resend old lines.
    private static let positionFile = "/var/log/fluentd-containers.log.pos"
    private static let linesPerRequest = 500
    private var process: Process { container.process }

    func run() async throws {
        guard let host = process.environment["FLUENT_ELASTICSEARCH_HOST"] else {
            throw StartFailure("FLUENT_ELASTICSEARCH_HOST is not set")
        }
        guard process.files.exists(Self.directory) else {
            throw StartFailure("\(Self.directory) is missing: mount the node's /var/log")
        }
        let url =
            "http://\(host):\(process.environment["FLUENT_ELASTICSEARCH_PORT"] ?? "9200")/_bulk"
        await container.log("[info]: following \(Self.directory)")
        var position = process.files.text(Self.positionFile) ?? ""
        try await container.every(.seconds(5)) {
            let now = CivilTime(container.simulation.now).rfc3339(fractionDigits: 9)
            do {
                let new = try process.files.list(Self.directory).flatMap {
                    records(in: $0, from: position, to: now)
                }
                if new.isEmpty { return .repeats }
                try await send(new, to: url)
                position = now
                try? process.files.put(Self.positionFile, now)
            } catch {
                await container.log("[warn]: failed to flush the buffer", ["error": "\(error)"])
            }
            return .undecided
        }
    }

    /// Parses a log file. Its name is `POD_NAMESPACE_CONTAINER-ID.log`, and each line is `TIME STREAM F TEXT`.
    private func records(in file: String, from start: String, to end: String) -> [Value] {
        let names = file.parts(between: "_", omittingEmpty: true)
        guard names.count == 3, names[0] != process.machine.hostname,
            let bytes = try? process.files.read("\(Self.directory)/\(file)")
        else { return [] }
        let origin: Value = [
            "pod_name": .string(names[0]), "namespace_name": .string(names[1]),
            "container_name": .string(
                names[2].parts(between: "-", omittingEmpty: true).dropLast().joined(separator: "-")),
            "host": .string(process.environment["K8S_NODE_NAME"] ?? ""),
        ]
        var records = [Value]()
        var rest = bytes.dropLast()
        while !rest.isEmpty {
            let line = rest[(rest.lastIndex(of: 10).map { $0 + 1 } ?? 0)...]
            rest = rest.dropLast(line.count + 1)
            let fields = line.split(separator: 32, maxSplits: 3, omittingEmptySubsequences: false)
                .map { String(decoding: $0, as: UTF8.self) }
            guard fields.count == 4, fields[0] >= start else { break }
            if fields[0] < end {
                records.append([
                    "@timestamp": .string(fields[0]), "stream": .string(fields[1]),
                    "log": .string(fields[3]), "kubernetes": origin,
                ])
            }
        }
        return records.reversed()
    }

    private func send(_ records: [Value], to url: String) async throws {
        for start in stride(from: 0, to: records.count, by: Self.linesPerRequest) {
            let body = records[start...].prefix(Self.linesPerRequest).flatMap { record in
                let day = (record["@timestamp"].string ?? "").prefix(10).replacing("-", with: ".")
                return [["index": ["_index": .string("logstash-\(day)")]], record].flatMap {
                    JSONWriter.compact($0) + [10]
                }
            }
            let response = try await container.web.send(
                "POST", url, headers: HTTPHeaders([("Content-Type", "application/x-ndjson")]),
                body: body)
            guard response.status == 200 else {
                throw StartFailure("[\(response.status)] \(response.reason)")
            }
        }
    }
}
