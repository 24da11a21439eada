import Labs
import Machine
import Simulation

extension PromptCommands {
    /// By name, for a session's master.
    static func programs(_ progress: LabProgress) -> [String: any Program] {
        var programs: [String: any Program] = [:]
        for name in names { programs[name] = OwnWord(name: name, progress: progress) }
        return programs
    }
}

private struct OwnWord: Program {
    let name: String
    let progress: LabProgress

    func run(_ process: Process) async -> Int32 {
        let arguments = Array(process.arguments.dropFirst())
        guard arguments.count <= 1 || name == "images" else {
            try? await process.error.write("\(name): one word at most; see: help\n")
            return 2
        }
        if !process.streams.isOutputTerminal {
            try? await process.error.write(
                "\(name): writes to the screen; a pipe or a file for it is not supported by Kubarium\n"
            )
        }
        progress.request(PromptRequest(word: name, arguments: arguments))
        return 0
    }
}
