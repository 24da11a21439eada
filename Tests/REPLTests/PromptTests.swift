import TestSupport
import Foundation
import Testing

/// Runs the built program in a pseudo-terminal, to test what in-process tests cannot.
@Suite("The prompt at a terminal", .contained)
struct PromptTests {
    private static let prompt = "[root@server4-master ~]$ "

    /// Runs `body` with a folder for state and files, and with the environment of a plain terminal.
    private func withTerminal(
        _ arguments: [String], environment extra: [String: String] = [:],
        _ body: (PseudoTerminal, _ folder: String) throws -> Void
    ) throws {
        let program = BuiltProgram.url.path
        let folder = NSTemporaryDirectory() + "kubarium-pty-\(UInt64.random(in: 0...UInt64.max))"
        try FileManager.default.createDirectory(
            atPath: folder + "/work", withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try "written by an editor\n".write(
            toFile: folder + "/text", atomically: true, encoding: .utf8)
        let terminal = try PseudoTerminal(
            [program] + arguments + ["--pace", "instant", "--workspace", folder + "/work"],
            environment: [
                "TERM": "xterm", "LANG": "C.UTF-8", "PATH": "/usr/bin:/bin", "HOME": folder,
                "KUBARIUM_STATE": folder + "/state", "EDITOR": "cp \(folder)/text",
                "INPUTRC": "/dev/null",
            ].merging(extra) { _, new in new })
        // A new user is told what to type.
        #expect(try terminal.expect(Self.prompt).contains("labs lists"))
        try body(terminal, folder)
    }

    @Test("a typed line that exactly fills its row is followed by an extra line break")
    func fullRow() throws {
        try withTerminal([]) { terminal, _ in
            terminal.resize(columns: 40)
            func lineBreaks(width: Int) throws -> Int {
                let command = "echo $((6*7))"
                let blanks = String(
                    repeating: " ", count: width - Self.prompt.count - command.count)
                terminal.send(blanks + command + "\n")
                let shown = try terminal.expect("42\n")
                _ = try terminal.expect(Self.prompt)
                return shown.count { $0 == "\n" }
            }
            let ordinary = try lineBreaks(width: 39)
            #expect(try lineBreaks(width: 40) == ordinary + 1)
        }
    }

    @Test("the prompt supports completion, history, Ctrl-C, container shells, editors and Ctrl-D")
    func session() throws {
        try withTerminal([]) { terminal, folder in
            try complete(terminal)
            try recall(terminal)
            try nest(terminal)
            try edit(terminal, folder)
            try interrupt(terminal)
            terminal.send("\u{4}")
            try terminal.expect("logout")
            #expect(terminal.wait() == 0)
            let history = try String(contentsOfFile: folder + "/state/history", encoding: .utf8)
            #expect(history.contains("kubectl create deployment web --image nginx\n"))
            #expect(!history.contains("secret"))
        }
    }

    @Test("undo after a long jump restores files and keeps the history and the exit code")
    func undoAfterJump() throws {
        try withTerminal([]) { terminal, folder in
            for line in [
                "echo 1 > kept; clock advance 36h", "echo 2 > gone", "undo", "rm kept", "undo",
            ] {
                terminal.send(line + "\r")
                try terminal.expect(Self.prompt)
            }
            #expect(
                try FileManager.default.contentsOfDirectory(atPath: folder + "/work") == ["kept"])
            terminal.send("\u{1b}[A\u{1b}[A; clock\r")
            #expect(try terminal.expect("2023-03-17T18:").contains("rm kept"))
            try terminal.expect(Self.prompt)
            terminal.send("exit 7\r")
            try terminal.expect("logout")
            #expect(terminal.wait() == 7)
        }
    }

    private func complete(_ terminal: PseudoTerminal) throws {
        terminal.send("kubectl create depl\tweb --ima\tnginx\r")
        try terminal.expect("deployment.apps/web created\n")
        try terminal.expect(Self.prompt)
        terminal.send("kubectl rollout status deployments w\t\r")
        try terminal.expect("deployments web \n")
        try terminal.expect("successfully rolled out\n")
        try terminal.expect(Self.prompt)
        // Several candidates: the second Tab lists them.
        terminal.send("kubectl get d\t\t")
        let listed = try terminal.expect(Self.prompt)
        #expect(listed.contains("daemonsets") && listed.contains("deployments"))
        terminal.send("\u{15}")
    }

    private func recall(_ terminal: PseudoTerminal) throws {
        terminal.send(" echo secret-$((1 + 1))\r")
        try terminal.expect("secret-2\n")
        try terminal.expect(Self.prompt)
        terminal.send("\u{1b}[A\r")
        try terminal.expect("successfully rolled out\n")
        try terminal.expect(Self.prompt)
        terminal.send("\u{12}rollout st\r")
        try terminal.expect("successfully rolled out\n")
        try terminal.expect(Self.prompt)
    }

    private func nest(_ terminal: PseudoTerminal) throws {
        terminal.send("kubectl exec -it deploy/web -- sh\r")
        try terminal.expect("# ")
        terminal.send("cat /etc/hostn\t\r")
        try terminal.expect("/etc/hostname \nweb-")
        try terminal.expect("# ")
        terminal.send("\u{4}")
        try terminal.expect(Self.prompt)
    }

    private func edit(_ terminal: PseudoTerminal, _ folder: String) throws {
        terminal.send("vi note.txt\r")
        try terminal.expect(Self.prompt)
        terminal.send("wc -l note\t\r")
        try terminal.expect("1 note.txt\n")
        try terminal.expect(Self.prompt)
        #expect(
            try String(contentsOfFile: folder + "/work/note.txt", encoding: .utf8)
                == "written by an editor\n")
    }

    private func interrupt(_ terminal: PseudoTerminal) throws {
        terminal.send("kubectl get deploy -w\r")
        try terminal.expect("web ")
        terminal.send("\u{3}")
        try terminal.expect("^C\n")
        try terminal.expect(Self.prompt)
        terminal.send("clock pace real\r")
        try terminal.expect("pace real\n")
        try terminal.expect(Self.prompt)
        terminal.send("echo go$((40 + 2)); sleep 100000\r")
        try terminal.expect("go42\n")
        terminal.send("\u{3}")
        try terminal.expect("^C\n")
        try terminal.expect(Self.prompt)
        terminal.send("echo code $?\r")
        try terminal.expect("code 130\n")
        try terminal.expect(Self.prompt)
        // A narrow window folds the line.
        terminal.resize(columns: 40)
        terminal.send("echo " + String(repeating: "long ", count: 30) + "| wc -w\r")
        try terminal.expect("30\n")
        try terminal.expect(Self.prompt)
    }

    @Test("Ctrl-C interrupts a busy command, and Ctrl-\\ and Ctrl-Z do nothing at the prompt")
    func keyboardSignals() throws {
        try withTerminal([]) { terminal, _ in
            let lines = [
                "cat /dev/zero > /dev/null", "yes > /dev/null",
                "kubectl run a --image=jpetazzo/clock; clock advance 8000h",
                "kubectl get nodes -w", "while true; do :; done",
            ]
            for line in lines {
                terminal.send("echo go$((40 + 2)); \(line)\r")
                try terminal.expect("go42\n")
                terminal.send("\u{3}")
                try terminal.expect("^C\n", within: 10)
                try terminal.expect(Self.prompt, within: 10)
            }
            terminal.send("\u{1c}\u{1a}echo still $((40 + 3))\r")
            try terminal.expect("still 43\n")
            try terminal.expect(Self.prompt)
            // Stopping the program externally resets the terminal's settings.
            try terminal.stopAndContinue()
            try terminal.expect(Self.prompt)
            terminal.send("echo 13\u{1b}[D2\r")
            try terminal.expect("\n123\n")
            try terminal.expect(Self.prompt)
            terminal.send("quit\r")
            try terminal.expect("logout")
            #expect(terminal.wait() == 0)
        }
    }

    @Test(
        "Chinese can be edited whatever the locale is",
        arguments: [["LANG": ""], ["LC_ALL": "C"], ["LC_ALL": "", "LANG": "zh_CN.GB18030"]])
    func locales(environment: [String: String]) throws {
        let arguments = ["--lang", "en"]
        try withTerminal(arguments, environment: environment) { terminal, _ in
            terminal.send("echo 你好\u{7f}吗\r")
            try terminal.expect("\n你吗\n")
        }
    }

    @Test("Ctrl-Z stops the command, and fg lets it go on")
    func suspends() throws {
        try withTerminal([]) { terminal, _ in
            // At the instant pace, a short sleep can end before the key arrives.
            terminal.send("sh -c 'echo be$((1+1))gun; sleep 14400; echo en$((1+1))ded'\r")
            try terminal.expect("be2gun")
            terminal.send("\u{1a}")
            try terminal.expect("Stopped")
            terminal.send("fg\r")
            try terminal.expect("en2ded")
        }
    }

    @Test("a built-in `vi` is used if the computer has no editor, and :q! creates no file")
    func ownVi() throws {
        try withTerminal([], environment: ["PATH": "/nowhere", "EDITOR": "", "VISUAL": ""]) {
            terminal, _ in
            terminal.send("vi a; vi b; echo has:$(cat a):$(ls b 2>/dev/null):\r")
            try terminal.expect("\"a\" [New]")
            terminal.send("iword\u{1b}:wq\r")
            try terminal.expect("\"b\" [New]")
            terminal.send("ix\u{1b}:q!\r")
            try terminal.expect("has:word::")
        }
    }

    @Test("a built-in editor is used if `nano` is missing; `less` pages its output")
    func screens() throws {
        try withTerminal([], environment: ["PATH": "/nowhere"]) { terminal, _ in
            terminal.send("nano a.txt\r")
            try terminal.expect("^X Leave")
            terminal.send("one\rtwo")
            terminal.send("\u{f}")
            try terminal.expect("^C: back): a.txt")
            terminal.send("\r")
            try terminal.expect("Saved 2 lines")
            terminal.send("\u{18}")
            try terminal.expect(Self.prompt)
            terminal.send("wc -l a.txt\r")
            try terminal.expect("2 a.txt\n")
            try terminal.expect(Self.prompt)
            terminal.send("seq 1000 | less\r")
            try terminal.expect("29")
            try terminal.expect("space: next page")
            terminal.send(" ")
            try terminal.expect("58")
            terminal.send("q")
            try terminal.expect(Self.prompt)
        }
    }

    @Test("--plain-prompt never redraws text, so that it works with a screen reader")
    func plain() throws {
        try withTerminal(["--plain-prompt"]) { terminal, _ in
            terminal.send("kubectl get d\t\t")
            try terminal.expect(
                "daemonsets\ndeploy\ndeployments\ndeviceclasses\nds\n" + Self.prompt
                    + "kubectl get d")
            terminal.send("s\r")
            try terminal.expect("No resources found")
            try terminal.expect(Self.prompt)
            terminal.send("echo " + String(repeating: "long ", count: 60) + "| wc -w\r")
            try terminal.expect("60\n")
            try terminal.expect(Self.prompt)
            terminal.send("\u{4}")
            #expect(terminal.wait() == 0)
            let shown = terminal.raw.replacing("\r\n", with: "\n")
            for mark in ["\u{1b}", "\u{8}", "\r"] { #expect(!shown.contains(mark)) }
        }
    }
}
