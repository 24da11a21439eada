import API
import Encoding
import Simulation

/// The user's editor: `$KUBE_EDITOR`, `$EDITOR` or vi.
///
/// Upstream: kubectl pkg/cmd/util/editor/editor.go. A setting with quotes is run by the shell; any
/// other setting is split at spaces.
struct FileEditor {
    private let invocation: Invocation
    private let host: any KubectlHost
    private let words: [String]
    private let isShellLine: Bool

    /// - Throws: If this environment cannot run other programs.
    init(_ invocation: Invocation) throws(KubectlError) {
        guard let host = invocation.environment.host else {
            throw .message("this kubectl runs where no editor can be started")
        }
        self.invocation = invocation
        self.host = host
        let variables = invocation.environment.variables
        let setting =
            ["KUBE_EDITOR", "EDITOR"].compactMap { variables[$0] }.first { !$0.isEmpty } ?? "vi"
        isShellLine = setting.contains { "\"'\\".contains($0) }
        if isShellLine {
            let shell = variables["SHELL"] ?? ""
            words = [shell.isEmpty ? "/bin/bash" : shell, "-c", setting]
        } else {
            words = setting.split(separator: " ").map(String.init)
        }
    }

    /// Lets the user edit `bytes`, and returns the path of the file.
    ///
    /// - Throws: If the program cannot be started, or fails.
    func open(_ bytes: [UInt8], suffix: String) async throws(KubectlError) -> String {
        let folder = invocation.environment.variables["TMPDIR"] ?? "/tmp"
        let number = invocation.simulation.random("kubectl edit").int(in: 1 << 28..<1 << 32)
        let path = "\(folder)/kubectl-edit-\(number)\(suffix)"
        do { try invocation.environment.files.write(bytes, to: path) } catch {
            throw .message("open \(path): \(error)")
        }
        let command =
            isShellLine
            ? words.dropLast() + ["\(words[words.count - 1]) \(GoText.quoted(path))"]
            : words + [path]
        let name = GoText.quoted(words.joined(separator: " "))
        let status: Int32?
        do { status = try await host.run(command) } catch { throw .interrupted }
        if status == 0 { return path }
        remove(path)
        throw .message(
            status == nil
                ? "unable to launch the editor \(name)"
                : "there was a problem with the editor \(name)")
    }

    func contents(of path: String) throws(KubectlError) -> [UInt8] {
        do { return try invocation.environment.files.read(path) } catch {
            throw .message("open \(path): \(error)")
        }
    }

    /// Removes a file, and ignores errors such as a missing file.
    func remove(_ path: String) { try? invocation.environment.files.remove(path) }
}
