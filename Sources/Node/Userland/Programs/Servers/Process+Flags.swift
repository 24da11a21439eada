package import API
import Encoding
package import Machine

/// Flag parsing for servers whose real versions are written in Go.
extension Process {
    /// The values of a flag, split at commas: `--name=a,b`, `--name a`, or `-v=4` for one letter.
    package func flag(_ name: String) -> [String] {
        let forms = name.count == 1 ? ["-" + name, "--" + name] : ["--" + name]
        return zip(arguments, arguments.dropFirst() + [""]).flatMap { word, next -> [String] in
            let (form, values) = word.splitOnce("=") ?? (word, next)
            return forms.contains(form) ? values.parts(between: ",", omittingEmpty: true) : []
        }
    }

    /// The parsed value of a flag; nil if it is not given.
    ///
    /// - Throws: If `parse` refuses it.
    package func flag<Parsed>(_ name: String, _ parse: (String) -> Parsed?) throws(StartFailure)
        -> Parsed?
    {
        guard let word = flag(name).last else { return nil }
        guard let value = parse(word) else {
            throw StartFailure(
                "Error: invalid argument \(GoText.quoted(word)) for \"--\(name)\" flag")
        }
        return value
    }

    /// The first document of a configuration file in YAML or JSON.
    package func yaml(at path: String) throws(StartFailure) -> Value {
        let bytes: [UInt8]
        do { bytes = try files.read(resolve(path)) } catch {
            throw StartFailure("open \(path): \(error.text.lowercased())")
        }
        do { return try Manifest.documents(bytes).first ?? [:] } catch {
            throw StartFailure("\(path): \(error)")
        }
    }

    /// The value of a boolean flag; nil if it is not given.
    package func isOn(_ name: String) -> Bool? {
        arguments.contains("--" + name) ? true : flag(name).last.flatMap(GoText.bool)
    }

}

/// An error that prevents a server from starting, with the message that the server prints.
package struct StartFailure: Error, CustomStringConvertible {
    package let description: String

    /// Creates a failure with the message `description`.
    package init(_ description: String) { self.description = description }
}

extension Process {
    /// Whether this process is the oldest in its container. In a shared process namespace, the oldest is not PID 1.
    var isFirstOfContainer: Bool {
        let table = machine.processes
        return machine.isContainer
            && table.all.first { table[$0.id]?.process.machine.files === machine.files }?.id == id
    }
}
