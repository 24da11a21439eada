import API
import TestSupport

extension Recordings {
    static func json(_ path: String) throws -> Value { try JSONParser.parse(text(path)) }

    /// The objects in the YAML that a command printed, or in a manifest shown by `cat`.
    static func objects(of command: String, in file: String) throws -> [Value] {
        try Manifest.documents(output(of: command, in: file)).flatMap { $0["items"].array ?? [$0] }
    }
}
