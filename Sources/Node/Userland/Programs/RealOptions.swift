import Machine

/// The options of a real program, used to distinguish unsupported options from invalid ones.
///
/// `make compare WITH=tools` asks the real programs and writes `RealOptionsData.swift`.
struct RealOptions: Sendable {
    /// The exit code for a wrong option.
    let status: Int32
    private let letters: Substring
    private let names: [Substring]

    /// The options of each program on a host, including programs that are not from GNU.
    static let gnu = tables(RealOptionsData.hosts)
    /// The options of each BusyBox program.
    static let busyBox = tables(RealOptionsData.busyBox)

    private static func tables(_ text: String) -> [String: RealOptions] {
        text.split(separator: "\n").reduce(into: [:]) { tables, line in
            let words = line.split(separator: " ")
            tables[String(words[0])] = RealOptions(
                status: Int32(words[1]) ?? 1, letters: words[2].dropFirst(),
                names: Array(words.dropFirst(3)))
        }
    }

    /// Whether the program has `option`, which includes the dashes. A long option may be abbreviated.
    func has(_ option: String) -> Bool {
        option.hasPrefix("--")
            ? names.contains { $0.hasPrefix(option.dropFirst(2)) }
            : letters.contains(option.dropFirst())
    }
}

extension Process {
    /// Whether the machine's programs have GNU's options and messages: on hosts, and in Debian's images.
    var hasGNUTools: Bool { !machine.isContainer || files.exists("/usr/bin/apt-get") }
}

extension Call {
    var isGNU: Bool { process.hasGNUTools }

    /// Chooses the GNU or the BusyBox wording, to match this machine.
    func says(gnu: String, busyBox: String) -> String { isGNU ? gnu : busyBox }

    var cannot: String { says(gnu: "cannot", busyBox: "can't") }

    /// The error text and the exit code for `failure`; nil if the learner has asked for `--help`.
    func text(for failure: AppletFailure, usage: String) -> (text: String, status: Int32)? {
        let isGo = ["helm", "yq"].contains(name)
        let isGNU = isGNU && RealOptions.gnu[name] != nil
        let real = (isGNU ? nil : RealOptions.busyBox[name]) ?? RealOptions.gnu[name]
        let help =
            isGNU ? "Try '\(name) --help' for more information.\n" : "Usage: \(name) \(usage)\n"
        guard let (option, lacksValue) = failure.option else {
            let message =
                failure.message.isEmpty && failure.showsUsage && isGNU
                ? "missing operand" : failure.message
            let ending =
                !failure.showsUsage ? "" : failure.isRefusal ? "Usage: \(name) \(usage)\n" : help
            return ((message.isEmpty ? "" : "\(name): \(message)\n") + ending, failure.status)
        }
        if option == "--help" { return nil }
        let bare = option.drop { $0 == "-" }
        let isLong = option.hasPrefix("--")
        guard lacksValue || real?.has(option) == false else {
            return text(for: .unsupported("the option \(option)"), usage: usage)
        }
        if isGo {
            return (
                "Error: "
                    + (lacksValue
                        ? "flag needs an argument: "
                        : isLong ? "unknown flag: " : "unknown shorthand flag: '\(bare)' in ")
                    + option + "\n", 1
            )
        }
        let complaint =
            switch (isGNU, lacksValue) {
            case (true, true):
                isLong
                    ? "option '\(option)' requires an argument"
                    : "option requires an argument -- '\(bare)'"
            case (true, false):
                isLong ? "unrecognized option '\(option)'" : "invalid option -- '\(bare)'"
            case (false, _):
                (lacksValue ? "option requires an argument: " : "unrecognized option: ") + bare
            }
        return ("\(name): \(complaint)\n" + help, real?.status ?? 1)
    }
}
