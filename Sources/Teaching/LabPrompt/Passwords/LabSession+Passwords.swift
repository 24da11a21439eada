import Cluster
import Encoding
import Labs
import Phrases
import SavedWork
import Session
import Tutor

/// Replaces passwords in typed lines before the session receives the lines. The cluster, the recording and
/// all data derived from the recording contain only the substitute, so a replay matches the live session.
///
/// The first matching row applies:
///
/// | the password | the session gets |
/// | --- | --- |
/// | is in plain text in the lab or the cluster | the password |
/// | has a substitute in the session | that substitute |
/// | is in plain text in the session's input or output | the password |
/// | is a registry's, also in the wrong place of a login, or is typed at a prompt that hides input | a new substitute |
/// | is another argument, as in `--user ann:PW` | the password |
///
/// This order keeps accounts working. For example, MySQL gets its password from a manifest, and `mysql -p` must
/// send the same text.
extension LabSession {
    /// Returns `text`, which is being typed at the terminal `name`, with its passwords replaced. A
    /// real cluster gets `text` unchanged, because it needs the real passwords and produces no proof.
    package func withSubstitutes(_ text: String, at name: String) -> String {
        guard !isOnRealCluster else { return text }
        if session.existingTerminal(name)?.isEchoOn == false { return substitute(forHidden: text) }
        var lines = unfinishedLines(at: name)
        let start = lines.count
        for typed in text.parts(between: "\n") {
            let end = typed.hasSuffix("\\") ? "\\" : ""
            lines.append(withSubstitutes(in: typed.droppingSuffix(end), after: lines) + end)
        }
        return lines.dropFirst(start).joined(separator: "\n")
    }

    /// Tells the learner once about each new substitute, as soon as the terminal is back at a shell prompt.
    func announceSubstitutes(at name: String) {
        guard session.existingTerminal(name)?.reader != .program else { return }
        let new = newSubstitutes.filter { output.isNew($0) }
        newSubstitutes = []
        say(lines: new.map(texts.passwordReplaced))
    }

    /// Returns the lines of the incomplete command if the terminal's shell waits for more lines.
    private func unfinishedLines(at name: String) -> [String] {
        guard session.existingTerminal(name)?.prompt == "> " else { return [] }
        var lines: [String] = []
        for entry in session.inputLog.reversed() where entry.terminal == name {
            guard case .line(let line) = entry.input else { continue }
            guard lines.isEmpty || line.hasSuffix("\\") else { break }
            lines = line.parts(between: "\n") + lines
        }
        return lines
    }

    private func withSubstitutes(in line: String, after earlier: [String]) -> String {
        let continued = earlier.dropLast().reversed().prefix { $0.hasSuffix("\\") }.count
        let previous = earlier.suffix(continued + 1).joined(separator: "\n")
        if let argument = PasswordArgument(hereDocumentLine: line, after: previous) {
            return substitute(for: argument) ?? line
        }
        let start = previous.hasSuffix("\\") ? previous + "\n" : ""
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
        substitute(for: argument.password, mayAssign: argument.isForRegistry)
    }

    private func substitute(forHidden line: String) -> String {
        // Keep a single character, which is a key press for `read -s -n 1`. Also keep the line if the cluster
        // is on disk: such a cluster has accounts from earlier sessions, and its session is not saved.
        guard line.count > 1, !state.storage.isKept else { return line }
        return substitute(for: line, mayAssign: true) ?? line
    }

    /// Returns the substitute for `password`, or nil if the password must not be replaced.
    private func substitute(for password: String, mayAssign: Bool) -> String? {
        let used = usedSubstitute(for: password)
        guard used != nil || mayAssign, !PasswordSubstitutes.isSubstitute(password) else {
            return nil
        }
        let search = PasswordSearch(password)
        if search.isFound(in: progress.lab) || search.isFound(in: session.cluster) { return nil }
        if let used { return used }
        if search.isFound(inInputOrOutputOf: core) { return nil }
        let new = substitutes.assign(to: password, store: store)
        newSubstitutes.append(new)
        return new
    }

    /// Returns the substitute for `password` if the recording or the current input already uses that substitute.
    private func usedSubstitute(for password: String) -> String? {
        guard let substitute = substitutes.substitute(for: password, store: store) else {
            return nil
        }
        if newSubstitutes.contains(substitute) { return substitute }
        return PasswordSearch(substitute).isFound(in: session.neededInput) ? substitute : nil
    }
}

extension Texts {
    fileprivate func passwordReplaced(by substitute: String) -> String {
        Phrase(
            "The cluster and your saved work have \(substitute) in place of your password. Keep typing the password itself.",
            "集群和你保存的记录中用 \(substitute) 代替了你的密码。以后照常输入密码本身即可。")[language]
    }
}
