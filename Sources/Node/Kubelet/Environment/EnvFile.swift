/// A file of environment variables that an init container writes for the other containers.
///
/// ```
///   # a comment
///   CITY='Saint Petersburg'
/// ```
/// The text between the quotes is used literally, including line breaks.
///
/// Upstream: kubernetes pkg/kubelet/util/env.
enum EnvFile {
    static func parse(_ text: String) throws(KubeletFailure) -> [String: String] {
        var variables: [String: String] = [:]
        var rest = text[...]
        while let first = rest.first {
            let line = rest.prefix { $0 != "\n" }
            if first.isWhitespace {
                rest.removeFirst()
            } else if first == "#" {
                rest = rest.dropFirst(line.count)
            } else {
                guard let sign = line.firstIndex(of: "=") else {
                    throw .config("couldn't parse env file: invalid line \"\(line)\"")
                }
                let value = rest[rest.index(after: sign)...]
                guard value.first == "'", let end = value.dropFirst().firstIndex(of: "'") else {
                    throw .config(
                        "couldn't parse env file: the value of \(line[..<sign]) must be in single "
                            + "quotes")
                }
                variables[String(line[..<sign])] = String(value[..<end].dropFirst())
                rest = value[value.index(after: end)...]
            }
        }
        return variables
    }
}
