import API
import Machine
import PodNetwork
import Simulation

/// `agnhost crd-conversion-webhook`: serves `/crdconvert`, which converts the resource that Kubernetes' tests use.
///
/// ```
///   stable.example.com/v1   hostPort: "localhost:1234"
///   stable.example.com/v2   host: localhost      port: "1234"
/// ```
struct ConversionWebhook: Sendable {
    private let process: Process

    init(_ process: Process) { self.process = process }

    func run(_ flags: AgnhostFlags) async -> Int32 {
        await AgnhostServer(process).serveSecurely(flags) { request, _ in Self.answer(request) }
    }

    private static func answer(_ request: HTTPRequest) -> HTTPResponse {
        switch request.path {
        case "/readyz": return .text("ok")
        case "/crdconvert": break
        default: return .notFound
        }
        guard let review = try? JSONParser.parse(request.body), let question = review["request"]
        else { return .text("unexpected end of JSON input\n", status: 400) }
        var response: Value = ["uid": question["uid"] ?? ""]
        do throws(Refusal) {
            var converted: [Value] = []
            for object in question["objects"].array ?? [] {
                converted.append(
                    try convert(object, to: question["desiredAPIVersion"].string ?? ""))
            }
            response["convertedObjects"] = .array(converted)
            response["result"] = ["metadata": [:], "status": "Success"]
        } catch {
            response["convertedObjects"] = []
            response["result"] = [
                "metadata": [:], "status": "Failure", "message": .string(error.text),
            ]
        }
        return .json([
            "kind": "ConversionReview", "apiVersion": review["apiVersion"] ?? "",
            "response": response,
        ])
    }

    private struct Refusal: Error { var text: String }

    private static func convert(
        _ object: Value, to version: String
    ) throws(Refusal) -> Value {
        let present = object["apiVersion"].string ?? ""
        var result = object
        result["apiVersion"] = .string(version)
        switch (present, version) {
        case (version, _):
            throw Refusal(
                text: "conversion from a version to itself should not call the webhook: \(version)")
        case ("stable.example.com/v1", "stable.example.com/v2"):
            guard let pair = object["hostPort"].string else { return result }
            let parts = pair.split(separator: ":", omittingEmptySubsequences: false)
            guard parts.count == 2 else {
                throw Refusal(text: "invalid hostPort value `\(pair)`")
            }
            result["hostPort"] = nil
            result["host"] = .string(String(parts[0]))
            result["port"] = .string(String(parts[1]))
        case ("stable.example.com/v2", "stable.example.com/v1"):
            guard let host = object["host"].string, let port = object["port"].string else {
                return result
            }
            result["host"] = nil
            result["port"] = nil
            result["hostPort"] = .string("\(host):\(port)")
        default:
            throw Refusal(text: "unexpected conversion version \"\(version)\"")
        }
        return result
    }
}
