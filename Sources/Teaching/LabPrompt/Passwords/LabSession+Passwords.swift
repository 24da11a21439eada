import Cluster
import Encoding
import Labs
import Phrases
import SavedWork
import Session
import Tutor

/// Replaces passwords in typed lines before the session gets them. The cluster, the recording and everything that is
/// made from the recording see only the substitute, so a replay shows what the live session has shown.
///
/// | typed | replaced |
/// | --- | --- |
/// | a registry's password in a command | unless the lab names it |
/// | a line at a prompt that hides input | unless the lab names it, or the session has it in plain text |
/// | another password in a command, as in `--user ann:PW` | only if the session uses a substitute for it |
///
/// The exceptions keep accounts working. For example, MySQL gets its password from a manifest, and `mysql -p` must
/// send the same text.
extension LabSession {
    /// Returns `text` as the session gets it if it is typed at the terminal `name` now. A real cluster needs the real
    /// passwords, and gives no proof.
    package func withSubstitutes(_ text: String, at name: String) -> String {
        guard !isOnRealCluster else { return text }
        if session.existingTerminal(name)?.isEchoOn == false { return substitute(forHidden: text) }
        var command = continuedCommand(at: name)
        return text.parts(between: "\n").map { typed in
            let end = typed.hasSuffix("\\") ? "\\" : ""
            let line = withSubstitutes(in: typed.droppingSuffix(end), continuing: command) + end
            command = end.isEmpty ? "" : command + line + "\n"
            return line
        }.joined(separator: "\n")
    }

    /// Tells the learner once about each new substitute, as soon as a shell reads the terminal again.
    func announceSubstitutes(at name: String) {
        guard session.existingTerminal(name)?.reader != .program else { return }
        let new = newSubstitutes.filter { output.isNew($0) }
        newSubstitutes = []
        say(lines: new.map(texts.passwordReplaced))
    }

    /// Returns the last lines at the terminal that end with a backslash.
    private func continuedCommand(at name: String) -> String {
        var command = ""
        for entry in session.inputLog.reversed() where entry.terminal == name {
            guard case .line(let line) = entry.input else { continue }
            guard line.hasSuffix("\\") else { break }
            command = line + "\n" + command
        }
        return command
    }

    private func withSubstitutes(in line: String, continuing start: String) -> String {
        let typed = Array((start + line).utf8)
        var result: [UInt8] = []
        var position = start.utf8.count
        for argument in PasswordArgument.all(in: start + line)
        where argument.range.lowerBound >= position {
            guard let substitute = substitute(for: argument) else { continue }
            result += typed[position..<argument.range.lowerBound]
            result += (argument.prefix + substitute).utf8
            position = argument.range.upperBound
        }
        return String(decoding: result + typed[position...], as: UTF8.self)
    }

    private func substitute(for argument: PasswordArgument) -> String? {
        let password = argument.password
        if let used = usedSubstitute(for: password) { return used }
        guard argument.isForRegistry, !PasswordSubstitutes.isSubstitute(password),
            !PasswordSearch(password).isFound(in: progress.lab)
        else { return nil }
        return assignSubstitute(to: password, saves: false)
    }

    private func substitute(forHidden line: String) -> String {
        // One character is a key for `read -s -n 1`. A cluster on disk has accounts from earlier sessions, and its
        // session is not saved.
        guard line.count > 1, !state.storage.isKept, !PasswordSubstitutes.isSubstitute(line)
        else { return line }
        let search = PasswordSearch(line)
        let isPlain =
            usedSubstitute(for: line) == nil
            && (search.isFound(in: progress.lab) || search.isFound(in: core))
        return isPlain ? line : assignSubstitute(to: line, saves: true)
    }

    /// Returns the substitute that the recording has in place of `password`, if it has one.
    private func usedSubstitute(for password: String) -> String? {
        guard let substitute = substitutes.substitute(for: password, store: store) else {
            return nil
        }
        return PasswordSearch(substitute).isFound(in: session.neededInput) ? substitute : nil
    }

    private func assignSubstitute(to password: String, saves: Bool) -> String {
        let substitute = substitutes.assign(to: password, store: store, saves: saves)
        newSubstitutes.append(substitute)
        return substitute
    }
}

extension Texts {
    fileprivate func passwordReplaced(by substitute: String) -> String {
        Phrase(
            "The cluster and your saved work have \(substitute) in place of your password. Keep typing the password itself.",
            "集群和你保存的记录中用 \(substitute) 代替了你的密码。以后照常输入密码本身即可。")[language]
    }
}
