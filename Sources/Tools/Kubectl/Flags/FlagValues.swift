import Encoding
import Simulation

/// What the flags of one command line were set to.
struct FlagValues: Sendable {
    private var values: [String: [String]] = [:]
    /// Called with the name of each flag that the command reads, whether it is set or not.
    private let onRead: (@Sendable (String) -> Void)?

    init(onRead: (@Sendable (String) -> Void)? = nil) { self.onRead = onRead }

    /// These values without the flags in `names`, which the command redefines.
    func without(_ names: some Sequence<String>) -> FlagValues {
        var rest = self
        for name in names { rest.values[name] = nil }
        return rest
    }

    /// The flags that were set, sorted by name, such as `--filename=a.yaml --record=true`.
    ///
    /// Upstream: cli-runtime pkg/genericclioptions/record_flags.go.
    var spelledOut: String {
        values.sorted { $0.key < $1.key }.map { name, texts in
            " --\(name)=\(texts.joined(separator: ","))"
        }.joined()
    }

    mutating func add(_ text: String, to flag: Flag) {
        switch flag.kind {
        case .list:
            values[flag.name, default: []] += text.split(
                separator: ",", omittingEmptySubsequences: false
            )
            .map(String.init)
        case .array: values[flag.name, default: []].append(text)
        default: values[flag.name] = [text]
        }
    }

    private subscript(_ name: String) -> [String]? {
        onRead?(name)
        return values[name]
    }

    func isSet(_ name: String) -> Bool { self[name] != nil }

    /// The flag's text; nil if it was not given.
    func string(_ name: String) -> String? { self[name]?.last }

    func bool(_ name: String) -> Bool { string(name).flatMap(GoText.bool) ?? false }

    /// The value of a boolean flag, or `fallback` if the flag was not given.
    func bool(_ name: String, default fallback: Bool) -> Bool {
        string(name).flatMap(GoText.bool) ?? fallback
    }

    func int(_ name: String) -> Int? { string(name).flatMap { Int($0) } }

    func duration(_ name: String) -> Duration? { string(name).flatMap(GoDuration.parse) }

    /// What `-f` and `-k` name.
    var manifests: [String] { list("filename") + list("kustomize") }

    func list(_ name: String) -> [String] { self[name] ?? [] }
}
