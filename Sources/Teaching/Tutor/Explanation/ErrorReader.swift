import Labs
import API
import Encoding
import GoCommandLine
import Kubectl
import Session
import Transcript

/// Recognizes the error messages of the shell, kubectl and the API server.
package struct ErrorReader {
    private let commandRun: CommandRun

    /// The maximum number of errors that are read from one output. The limit saves time: explaining
    /// an error may require parsing a whole manifest, and only a few explanations are shown.
    private static let mostReasons = 12
    /// The maximum number of characters that an explanation quotes from the API server's message.
    private static let longestCause = 320

    package init(_ commandRun: CommandRun) { self.commandRun = commandRun }

    /// The reasons that follow from the command and its output alone.
    package var reasons: [Reason] {
        if let reason = alwaysExplained ?? placeholder ?? notExported ?? fileWithoutFlag {
            return [reason]
        }
        var reasons: [Reason] = []
        for line in commandRun.output where reasons.count < Self.mostReasons {
            reasons += read(line)
        }
        return reasons
    }

    private func read(_ line: String) -> [Reason] {
        guard let reason = shell(line) ?? container(line) ?? kubectl(line) ?? server(line) else {
            return manifest(line)
        }
        return [reason] + missingKind(after: reason)
    }

    /// The commands and subcommands that print the messages of other programs.
    private static let quotingWords: Set<String> = [
        "logs", "describe", "events", "journalctl", "why",
    ]

    /// Whether an error about `word` is probably quoted from another program, for example in the
    /// output of `kubectl logs`, instead of being caused by the typed command.
    private func isQuoted(_ word: String) -> Bool {
        commandRun.runWords.contains(where: Self.quotingWords.contains)
            && !(commandRun.runWords + commandRun.typed.input.flatMap { $0.parts(between: " ") })
                .contains { $0.hasPrefix(word) }
    }

    // MARK: - The typed line

    /// The reason for the failure, if the mistake is of a kind that is explained even when no lab
    /// is open.
    var alwaysExplained: Reason? { aboutPrompt ?? fullWidth ?? movedToEtcdutl }

    /// The ASCII equivalents of punctuation that Chinese input methods and word processors produce.
    private static let asciiForms: [Character: String] = [
        "＝": "=", "；": ";", "｜": "|", "＞": ">", "＜": "<", "＆": "&", "＄": "$", "￥": "$", "－": "-",
        "—": "-", "–": "-", "／": "/", "：": ":", "，": ",", "（": "(", "）": ")", "“": "\"", "”": "\"",
        "‘": "'", "’": "'", "\u{3000}": "' '",
    ]

    /// Recognizes a character from `asciiForms` in the command, but not a character that is in
    /// quotes, in a comment, or next to Chinese text.
    private var fullWidth: Reason? {
        guard !commandRun.typed.isOwn, let line = commandRun.typed.input.first else { return nil }
        let characters = Array(line)
        var quote: Character?
        for (index, character) in characters.enumerated() {
            if let open = quote {
                if character == open { quote = nil }
                continue
            }
            if character == "#" { return nil }
            if "'\"".contains(character) { quote = character }
            guard let ascii = Self.asciiForms[character] else { continue }
            let neighbours = characters[max(0, index - 1)...].prefix(3)
            if neighbours.contains(where: { $0.isLetter && !$0.isASCII }) { continue }
            return .fullWidth(character, ascii: ascii)
        }
        return nil
    }

    /// Recognizes `etcdctl snapshot restore` and `etcdctl snapshot status`, which have moved to
    /// etcdutl but still appear in older guides. etcdctl itself only reports an unknown flag, or
    /// prints its help.
    private var movedToEtcdutl: Reason? {
        let words = commandRun.runWords
        guard words.contains("etcdctl"), !words.contains("etcdutl") else { return nil }
        let verb = zip(words, words.dropFirst()).first {
            $0 == "snapshot" && ["restore", "status"].contains($1)
        }
        return verb.map { .movedToEtcdutl($0.1) }
    }

    /// Recognizes a misunderstanding of Kubarium's prompt, such as typing `?` for help or pasting a
    /// command with its leading `$`.
    private var aboutPrompt: Reason? {
        guard commandRun.output.contains(where: { $0.hasSuffix("not found") }) else { return nil }
        let words = commandRun.typed.input.first?.split(separator: " ").map(String.init) ?? []
        if words == ["?"] || words == ["？"] { return .questionMark }
        if words.first == "$" || words.first?.hasPrefix("[root@") == true { return .pastedPrompt }
        guard words.first == "kubarium" else { return nil }
        return .insideKubarium(lab: words.count > 2 && words[1] == "run" ? words[2] : nil)
    }

    private static let placeholders: Set<String> = [
        "ADDRESS", "FILE", "NAME", "POD", "名称", "地址", "文件",
    ]

    /// Recognizes a placeholder, such as `NAME`, that the learner typed literally and that appears
    /// in an error message.
    private var placeholder: Reason? {
        let starts = ["error", "Error", "The ", "curl: "]
        let errors = commandRun.output.filter { line in starts.contains { line.hasPrefix($0) } }
        let word = commandRun.runWords.first { word in
            Self.placeholders.contains(word)
                && errors.contains { $0.contains("\"\(word)\"") || $0.hasSuffix(": \(word)") }
        }
        return word.map { .placeholder($0) }
    }

    /// Variables that programs read from their environment. The shell does not export them automatically.
    private static let variablesOfPrograms: Set<String> = ["CURL_CA_BUNDLE", "SSL_CERT_FILE"]

    /// Recognizes a line that assigns one of `variablesOfPrograms` without exporting it.
    private var notExported: Reason? {
        guard let line = commandRun.typed.input.first?.trimmed, !line.hasPart(" "),
            let (name, _) = line.splitOnce("="), Self.variablesOfPrograms.contains(name)
        else { return nil }
        return commandRun.variables.contains(name) ? nil : .notExported(name)
    }

    private static let verbsWithFiles: Set<String> = [
        "apply", "create", "delete", "describe", "get", "replace",
    ]

    /// Recognizes a manifest that was passed to kubectl without `-f`, as in
    /// `kubectl create web.yaml`.
    private var fileWithoutFlag: Reason? {
        let words = commandRun.kubectlOperands
        guard words.count > 1, Self.verbsWithFiles.contains(words[0]),
            commandRun.manifests.isEmpty,
            commandRun.output.contains(where: { $0.lowercased().hasPrefix("error") }),
            let file = words[1...].prefix(2).first(where: { word in
                [".yaml", ".yml", ".json"].contains(where: word.hasSuffix)
            }), commandRun.file(file) != nil
        else { return nil }
        return .fileWithoutFlag(verb: words[0], file: file)
    }

    // MARK: - The shell and its tools

    private static let programs =
        [
            "cat", "clock", "crash", "curl", "draw", "echo", "env", "etcdctl", "exit", "export",
            "grep",
            "heal", "kubectl", "ls", "partition", "printenv", "restart", "terminal", "timeline",
            "traffic", "vi",
        ] + PromptWord.allCases.map(\.rawValue)

    private func shell(_ line: String) -> Reason? {
        for ending in [": command not found", ": not found"] where line.hasSuffix(ending) {
            let words = line.dropLast(ending.count).split(separator: " ")
            guard let word = words.last.map(String.init), line.hasPart(": \(word)\(ending)"),
                !line.hasPrefix("Error"), !isQuoted(word)
            else { continue }
            let isInside = !commandRun.typed.prompt.isHost
            if let own = PromptWord(rawValue: word) {
                if isInside, own.isProgram || !own.worksInContainers { return .wordOfHost(word) }
                if !own.isProgram { return .wordNotAlone(word) }
            }
            if isInside, ContainerWords.names.contains(word) { return .wordNotAlone(word) }
            if isInside, word == "nano" { return .onlyOnMaster(word) }
            if isInside, word == "bash" { return .notInImage(word) }
            return .unknownCommand(word, near: nearest(word, Self.programs))
        }
        let missing = ": No such file or directory"
        guard line.hasSuffix(missing) else { return nil }
        // Extract the file's name. Most programs put the name in quotes, but sed and the shells use
        // other formats.
        let name =
            between(line, " '", "'") ?? between(line, "can't read ", missing)
            ?? between(line, "can't cd to ", missing)
            ?? between(line, ": ", missing)?.parts(between: ": ").last
        guard let name, !isQuoted(name) else { return nil }
        if !commandRun.typed.prompt.isHost, commandRun.labFiles[name] != nil {
            return .onlyOnMaster(name)
        }
        return .noSuchFile(name, near: nearest(name, Array(commandRun.labFiles.keys)))
    }

    /// Explains an error about containers: `kubectl exec` without `--`, a program that the image
    /// lacks, or a Service name that was used outside a pod.
    private func container(_ line: String) -> Reason? {
        if line.hasPrefix("error: exec [POD] [COMMAND]") { return .execWithoutDashes }
        if line.hasPrefix("error: "),
            let program = between(line, "process: exec: \"", "\": executable file not found")
        {
            return .notInImage(program)
        }
        // Test the output line first, and search `runs` only after a match. A shell loop can
        // produce thousands of lines and thousands of runs.
        guard let name = between(line, "Could not resolve host: ", ""),
            commandRun.typed.prompt.isHost, commandRun.runs.contains(where: { $0.first == "curl" }),
            !name.contains(".") || name.contains(".svc"),
            commandRun.unresolved?.contains(where: { $0.hasPrefix(name.lowercased()) }) != false
        else { return nil }
        return .nameOutsidePod(name)
    }

    // MARK: - kubectl

    /// Recognizes `kubectl describe web`, where kubectl reports an unknown resource type because
    /// the learner typed a name and omitted the kind.
    private func missingKind(after reason: Reason) -> [Reason] {
        let words = commandRun.kubectlOperands
        guard case .unknownResource(let word, let near) = reason, words.count == 2, words[1] == word
        else { return [] }
        // Do not report a missing kind for `kubectl get pdos`. `kubectl get` is usually typed
        // without a name, so `pdos` is more likely a misspelled kind.
        return words[0] == "get" && !near.isEmpty ? [] : [.missingKind(verb: words[0], name: word)]
    }

    /// Recognizes a misspelled subcommand. For `kubectl aply -f FILE`, kubectl complains about the
    /// flag `-f` instead of the unknown subcommand.
    private var misspeltVerb: Reason? {
        let known = KubectlCommand.commandNames
        guard let verb = commandRun.kubectlOperands.first, !known.contains(verb) else { return nil }
        return .unknownVerb(verb, of: "kubectl", near: nearest(verb, known))
    }

    private func kubectl(_ line: String) -> Reason? {
        if let word = between(line, "unknown command \"", "\"") {
            // Read the program's name from the message. All programs that use the Cobra library print this message.
            let program = between(line, "\" for \"", "\"") ?? "kubectl"
            let known = program == "kubectl" ? KubectlCommand.commandNames : []
            return .unknownVerb(word, of: program, near: nearest(word, known))
        }
        if let word = between(line, "the server doesn't have a resource type \"", "\"") {
            let known = ResourceCatalog.shared.resources.flatMap {
                [$0.name, $0.singularName] + $0.shortNames
            }
            return .unknownResource(word, near: nearest(word, known))
        }
        if let flag = between(line, "unknown flag: ", "")
            ?? between(line, "unknown shorthand flag: ", " in "),
            !isQuoted(flag)
        {
            return misspeltVerb ?? .unknownFlag(flag)
        }
        if let name = between(line, "error: the path \"", "\" does not exist") {
            return .noSuchFile(name, near: nearest(name, Array(commandRun.labFiles.keys)))
        }
        if line.hasPrefix("The connection to the server"), line.hasPart("was refused") {
            return line.hasPart("localhost:8080") ? .noKubeconfig : .unreachable
        }
        return nil
    }

    // MARK: - The server

    private func server(_ line: String) -> Reason? {
        if line.hasPart("pod updates may not change fields"),
            let name = between(line, "Pod \"", "\" is invalid")
        {
            return .immutablePod(name, namespace: commandRun.namespace)
        }
        if line.hasSuffix(": field is immutable"),
            let (head, rest) = line.splitOnce("\" is invalid: "),
            let (kind, name) = head.splitOnce(" \""), let (path, _) = rest.splitOnce(": ")
        {
            // kubectl writes `The Job "a"`, and the API server writes `Job.batch "a"`. Extract
            // `Job` from either form.
            let kind = kind.split(separator: " ").last?.prefix { $0 != "." } ?? ""
            return .immutableField(
                String(path.trimmingPrefix("[")), kind: String(kind), name: name,
                namespace: commandRun.namespace)
        }
        if let rest = between(line, "Error from server (NotFound): ", "")
            ?? between(line, "error: error from server (NotFound): ", "")
        {
            let text = rest.splitOnce("\": ").map(\.1) ?? rest
            guard let (kind, name) = object(text, ending: " not found") else { return nil }
            if kind == "namespace" { return .noSuchNamespace(name) }
            return .noSuchObject(kind: kind, name: name)
        }
        if let rest = between(line, "Error from server (AlreadyExists): ", "")
            ?? between(line, "error: failed to create ", "")
        {
            let text = rest.splitOnce("\": ").map(\.1) ?? rest
            guard let (kind, name) = object(text, ending: " already exists") else { return nil }
            if line.hasPart("object is being deleted") {
                return .stillTerminating(kind: kind, name: name)
            }
            return .alreadyExists(kind: kind, name: name, namespace: commandRun.namespace)
        }
        if line.hasPart("(Forbidden)"), let user = between(line, "User \"", "\""),
            let action = between(line, "cannot ", " in API group")
        {
            return .forbidden(user: user, action: action)
        }
        return nil
    }

    /// Reads the kind and the name from a message such as `pods "x" not found`, which may have a prefix.
    private func object(_ text: String, ending: String) -> (kind: String, name: String)? {
        guard let (head, _) = text.splitOnce("\"" + ending),
            let (kind, name) = head.splitOnce(" \"")
        else { return nil }
        return (singular(kind.split(separator: " ").last.map(String.init) ?? kind), name)
    }

    /// Returns the singular of a resource name, such as `deployment` for `deployments.apps`. The
    /// name of a resource that is not built in is returned unchanged.
    private func singular(_ resource: String) -> String {
        let (name, group) = resource.splitOnce(".") ?? (resource, "")
        let known = ResourceCatalog.shared.resources.first { $0.name == name && $0.group == group }
        return known?.kind.lowercased() ?? resource
    }

    // MARK: - Manifests

    private func manifest(_ line: String) -> [Reason] {
        // These variables are computed, so that the manifest is read and parsed only if `line` is
        // an error about the manifest.
        var file: String { commandRun.manifests.first ?? "" }
        var lines: ManifestLines { ManifestLines(commandRun.file(file) ?? "") }
        if line.hasPart("yaml: line "), let text = between(line, "yaml: line ", ":"),
            let number = Int(text)
        {
            return [
                .manifestSyntax(
                    file: file, line: number, hasTab: line.hasPart("cannot start any token"))
            ]
        }
        if line.hasPart("strict decoding error") {
            let file = file
            let lines = lines
            let paths = line.components(between: "unknown field \"", and: "\"")
            return paths.prefix(Self.mostReasons).map { path in
                let name = path.split(separator: ".").last.map(String.init) ?? path
                if let entry = lines.entry(path), let parent = lines.emptyField(before: entry) {
                    return .manifestIndentation(
                        file: file, line: entry.line, key: name, parent: parent)
                }
                let lab = ManifestLines(
                    commandRun.labFiles.values.sorted().joined(separator: "\n---\n"))
                let known = lab.entries.map { entry in
                    entry.path.split(separator: ".").last.map(String.init) ?? entry.path
                }
                return .manifestField(
                    file: file, line: lines.entry(path)?.line, path: path,
                    near: nearest(name, known).first)
            }
        }
        if line.hasPart("cannot unmarshal"),
            let found = line.firstMatch(
                of: /cannot unmarshal (\w+) into Go struct field \w*\.(\S+) of type (\S+)/)
        {
            if found.3 == "string", let entry = lines.unquotedScalar(below: String(found.2)) {
                return [.manifestQuotes(file: file, line: entry.line, value: entry.value)]
            }
            // Compare the paths without list indices, which Go's error message omits:
            // `spec.containers.ports` stands for `spec.containers[0].ports`.
            let entry = lines.entries.first { $0.path.replacing(/\[\d+\]/, with: "") == found.2 }
            if found.3 == "map[string]string", let number = entry?.line,
                let pair = commandRun.file(file)?.split(
                    separator: "\n", omittingEmptySubsequences: false
                )
                .dropFirst(max(0, number - 1)).prefix(2).joined(separator: " ")
                .firstMatch(of: /([\w.\/-]+)=(\S+)/)
            {
                return [
                    .manifestEquals(
                        file: file, line: number, key: String(pair.1), value: String(pair.2))
                ]
            }
            return [
                .manifestInvalid(
                    file: file, line: entry?.line, path: String(found.2),
                    why: "\(found.1), not \(found.3)")
            ]
        }
        if line.hasPart("cannot convert int64 to string") { return [.numberForText] }
        guard let (_, rest) = line.splitOnce(" is invalid: ") else { return [] }
        guard let (path, why) = rest.splitOnce(": "), !path.contains(" ") else { return [] }
        // Shorten a long message. The API server quotes the whole invalid value, and the learner
        // already sees that value on the screen.
        let short = why.count > Self.longestCause ? "... " + why.suffix(Self.longestCause) : why
        return [
            .manifestInvalid(file: file, line: lines.entry(path)?.line, path: path, why: short)
        ]
    }

    // MARK: - Names in commands and errors

    /// Returns up to three entries of `known` that are closest to `word`, with an edit distance of
    /// at most two.
    private func nearest(_ word: String, _ known: [String]) -> [String] {
        let ranked = Set(known).filter { $0 != word }.map { ($0, Suggestion.distance(word, $0)) }
        guard let least = ranked.map(\.1).min(), least <= 2, least < word.count else { return [] }
        return Array(ranked.filter { $0.1 == least }.map(\.0).sorted().prefix(3))
    }

    /// Returns the text between `start` and `end`, or up to the end of the line if `end` is empty.
    private func between(_ line: String, _ start: String, _ end: String) -> String? {
        guard let (_, rest) = line.splitOnce(start) else { return nil }
        if end.isEmpty { return rest }
        return rest.splitOnce(end)?.0
    }
}

extension String {
    /// Returns each piece of text that lies between `start` and `end`, in order.
    func components(between start: String, and end: String) -> [String] {
        var found: [String] = []
        var rest = self
        while let (_, tail) = rest.splitOnce(start), let (text, after) = tail.splitOnce(end) {
            found.append(text)
            rest = after
        }
        return found
    }
}
