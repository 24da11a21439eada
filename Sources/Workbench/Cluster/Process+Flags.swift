import Client
import Encoding
import Machine

/// The command line of a control plane component.
extension Process {
    /// The values of a flag, split at commas: `--name=a,b`, `--name a`, or `-v=4` for one letter.
    func flag(_ name: String) -> [String] {
        let forms = name.count == 1 ? ["-" + name, "--" + name] : ["--" + name]
        return zip(arguments, arguments.dropFirst() + [""]).flatMap { word, next -> [String] in
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard forms.contains(String(parts[0])) else { return [] }
            return (parts.count == 2 ? parts[1] : next[...]).split(separator: ",").map(String.init)
        }
    }

    /// The parsed value of a flag; nil if it is not given. **Throws** if `parse` refuses it.
    func flag<Parsed>(_ name: String, _ parse: (String) -> Parsed?) throws(ClusterError) -> Parsed?
    {
        guard let word = flag(name).last else { return nil }
        guard let value = parse(word) else {
            throw ClusterError(
                "Error: invalid argument \(GoText.quoted(word)) for \"--\(name)\" flag")
        }
        return value
    }

    /// The value of a boolean flag; nil if it is not given.
    func isOn(_ name: String) -> Bool? {
        arguments.contains("--" + name) ? true : flag(name).last.flatMap(GoText.bool)
    }

    /// The log that `--v` asks for; nil without that flag.
    var log: Klog.Output? {
        flag("v").last.flatMap { Int($0) }.map { Klog.Output(verbosity: $0, simulation, to: error) }
    }
}
