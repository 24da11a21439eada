import Labs

/// The reason why a command has failed, with details such as the object, the field or the line.
///
/// `Texts+Reasons.swift` turns each reason into a sentence in the learner's language.
package enum Reason: Hashable, Sendable {
    case slip(Slip)
    /// No program has this name. `near` lists similar names.
    case unknownCommand(String, near: [String])
    /// The learner typed a master-only prompt word, such as `hint`, somewhere else, for example in a container.
    case wordOfHost(String)
    /// A prompt word must be alone on its line, but was combined with shell syntax such as `;` or
    /// `|`.
    case wordNotAlone(String)
    /// The learner typed `?` to get help.
    case questionMark
    /// The learner typed the answer to the open question without `answer` in front.
    case bareAnswer(String)
    /// The learner pasted a command together with the shell prompt in front of it.
    case pastedPrompt
    /// The learner typed `kubarium` inside a Kubarium session. `lab` is the argument of
    /// `kubarium run LAB`.
    case insideKubarium(lab: String?)
    /// The command contains a character from a Chinese input method, such as `＝`, instead of `ascii`.
    case fullWidth(Character, ascii: String)
    /// A command in a container used a program or a lab file that exists only on the master.
    case onlyOnMaster(String)
    /// The command used the namespace `default`, but the step needs another one.
    case forgottenNamespace(String, hasCreated: Bool)
    /// A placeholder such as `NAME` was typed literally.
    case placeholder(String)
    /// A variable that programs read from their environment, such as `CURL_CA_BUNDLE`, was set
    /// without `export`.
    case notExported(String)
    /// The command used a program that the container's image does not have.
    case notInImage(String)
    /// A name that only the cluster's DNS can resolve, such as a Service name, was used outside a
    /// pod.
    case nameOutsidePod(String)
    /// The learner typed `kubectl exec POD COMMAND` without `--`.
    case execWithoutDashes
    /// A name was given without a kind, as in `kubectl describe hello`.
    case missingKind(verb: String, name: String)
    /// A manifest was given without `-f`, as in `kubectl create web.yaml`.
    case fileWithoutFlag(verb: String, file: String)
    /// The command tried to change an immutable field of a pod.
    case immutablePod(String, namespace: String?)
    /// The command tried to change a field that is immutable once its object exists.
    case immutableField(String, kind: String, name: String, namespace: String?)
    /// The program named by `of`, such as kubectl, has no subcommand of this name.
    case unknownVerb(String, of: String, near: [String])
    case unknownResource(String, near: [String])
    case unknownFlag(String)
    /// The command used a subcommand of `etcdctl snapshot` that moved to etcdutl in etcd 3.6.
    case movedToEtcdutl(String)
    /// The API server reported an error such as `pods "x" not found`. `kind` is singular.
    case noSuchObject(kind: String, name: String)
    case noSuchNamespace(String)
    /// An object with this name already exists. `namespace` is the value of the command's `-n`
    /// flag.
    case alreadyExists(kind: String, name: String, namespace: String?)
    /// An object with this name is still being deleted.
    case stillTerminating(kind: String, name: String)
    case noSuchFile(String, near: [String])
    case forbidden(user: String, action: String)
    case unreachable
    case noKubeconfig
    /// A field has a different value in the learner's manifest than in the lab's manifest.
    case manifestValue(file: String, line: Int, path: String, found: String, expected: String)
    /// A field that does not exist, or that has another name in the lab's manifest.
    case manifestField(file: String, line: Int?, path: String, near: String?)
    /// The learner's manifest lacks a field that the lab's manifest has.
    case manifestLacks(file: String, path: String, expected: String)
    /// The API server rejects the value of a field.
    case manifestInvalid(file: String, line: Int?, path: String, why: String)
    /// The field `key` has the same indentation as the empty field `parent`, but belongs inside it.
    case manifestIndentation(file: String, line: Int, key: String, parent: String)
    /// YAML reads the value as a number or a boolean, but the field takes a string.
    case manifestQuotes(file: String, line: Int, value: String)
    /// A line that is not valid YAML.
    case manifestSyntax(file: String, line: Int, hasTab: Bool)
    /// A manifest has `KEY=VALUE`, as on the command line, where YAML needs `KEY: VALUE`.
    case manifestEquals(file: String, line: Int, key: String, value: String)
    /// A patch has a number where a string is required.
    case numberForText

    /// The line of a manifest that has the mistake, and the text to mark in it. If the text is empty,
    /// the line's first non-space character is marked.
    var place: (file: String, line: Int, text: String)? {
        switch self {
        case .manifestField(let file, let line?, _, _), .manifestInvalid(let file, let line?, _, _),
            .manifestIndentation(let file, let line, _, _), .manifestSyntax(let file, let line, _):
            (file, line, "")
        case .manifestQuotes(let file, let line, let value): (file, line, value)
        default: nil
        }
    }
}
