import API
import Encoding
import Machine

/// One of the `steps` in a row of the image catalog: an action with space-separated operands.
///
/// | field | meaning |
/// | --- | --- |
/// | `mkdir: PATH` | creates the directory, unless it exists |
/// | `write: PATH`, `pid: PATH` | must be allowed to create the file; `pid` writes the process's number into it |
/// | `chmod: PATH` | must be allowed to change the mode |
/// | `chown: PATH`, `to: USER` | as root, gives the path to the user |
/// | `setgid: USER`, `setuid: USER` | as root, changes the group or the user for the later steps |
/// | `exec: CAPABILITY` | runs a file that has this capability, which must not be dropped |
/// | `listen: ''` | nginx binds its ports here |
/// | `entrypoint: true` | the step belongs to the image's entry point, so a pod with its own `command` skips it |
/// | `with: CAPABILITIES`, `unless: VARIABLE` | the step is skipped if the container lacks one of these capabilities, or if the variable is not empty |
/// | `says` | the message for a denied step; it may use the fields of `date` and of `StartUp.message` |
/// | `then` | what follows a refusal: an exit code (1), `hangs`, `continues` with the later steps, or `serves` without them |
///
/// An operand may begin with `${NAME:-DEFAULT}`, which expands to the server's setting, flag or variable `NAME`.
struct StartUpStep: Equatable {
    enum Action: String, CaseIterable {
        case mkdir, write, pid, chmod, chown, setgid, setuid, exec, listen
    }

    let action: Action
    private let fields: Value

    /// The steps of a row, in their order. A row removes an inherited step by setting it to `false`.
    static func all(in steps: Value) -> [StartUpStep] {
        steps.object?.compactMap { _, fields in
            Action.allCases.first { fields[$0.rawValue] != nil }.map {
                StartUpStep(action: $0, fields: fields)
            }
        } ?? []
    }

    var operands: [String] {
        fields.text(action.rawValue).split(whereSeparator: \.isWhitespace).map(String.init)
    }

    var owner: String { fields.text("to") }
    var message: String { fields.text("says") }
    var isOfEntryPoint: Bool { fields["entrypoint"] == true }
    var isOptional: Bool { fields.text("then") == "continues" }

    /// Whether `process` meets the conditions `with` and `unless`.
    func applies(to process: Process) -> Bool {
        let names = fields.text("with").split(separator: " ").map(String.init)
        let isTurnedOff = process.environment[fields.text("unless")]?.isEmpty == false
        return !isTurnedOff
            && process.machine.credentials.capabilities.contains(CapabilitySet(named: names))
    }

    var outcome: StartUp.Outcome {
        switch fields.text("then") {
        case "serves": .serves
        case "hangs": .hangs
        case let status: .exits(Int32(status) ?? 1)
        }
    }

    /// The capability that root needs for this step.
    var capability: String? {
        [.chown, .setgid, .setuid].contains(action) ? action.rawValue.uppercased() : nil
    }

    /// Expands a leading `${NAME:-DEFAULT}` in an operand, with the value from `setting`.
    static func expand(_ word: String, _ setting: (String) -> String?) -> String {
        guard word.hasPrefix("${"), let (inner, rest) = String(word.dropFirst(2)).splitOnce("}")
        else { return word }
        let (name, fallback) = inner.splitOnce(":-") ?? (inner, "")
        return (setting(name) ?? fallback) + rest
    }
}
