import Machine
import Phrases
import Simulation
import Userland

/// The shell that a terminal of the master runs: reads lines until Ctrl-D or `exit`.
///
/// After each line, the shell reports the line's result to the terminal.
struct LoginShell: Program {
    let terminal: SessionTerminal
    let control: SessionControl

    func run(_ process: Process) async -> Int32 {
        let session = ShellSession(process: process, dialect: .bash)
        let leave = session.becomeForeground(at: terminal)
        terminal.containerWords = ContainerWords(login: process, control: control)
        terminal.loginShell = session
        defer {
            leave()
            terminal.containerWords = nil
            terminal.loginShell = nil
        }
        session.onTypedCommand { [control, terminal] line, status in
            for verdict in await control.puzzles.noteTyped(line, status: status) {
                terminal.show(Array((verdict.text(in: control.language) + "\n").utf8))
            }
        }
        await session.source("/etc/profile")
        await session.source(process.machine.user.home + "/.bashrc")
        while session.exitStatus == nil, !Task.isCancelled {
            do throws(TerminalReadError) {
                guard let line = try await terminal.readLine(prompt: session.prompt) else {
                    _ = await session.finishInput()
                    break
                }
                terminal.setStatus(
                    await control.run(at: terminal) {
                        await session.runInterruptibly(line: line, terminal: terminal)
                    })
            } catch {
                guard error == .interrupted else { break }
                terminal.show(Array("^C\n".utf8))
                session.abandonInput()
                terminal.setStatus(130)
            }
        }
        await session.close()
        let status = session.exitStatus ?? session.lastStatus
        terminal.show(Array("logout\n".utf8))
        terminal.end(status)
        return status
    }
}
