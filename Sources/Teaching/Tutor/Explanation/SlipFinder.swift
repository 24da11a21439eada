import API
import Cluster
import Encoding
import GoCommandLine
import Labs
import Machine
import Session
import Simulation
import Transcript
import Userland

/// Finds common mistakes (`Slip`) from the cluster's state, the learner's shell and the last
/// command.
///
/// The finder reads only the API server's cache. It sends no requests and uses no simulated time,
/// so it does not affect the session.
struct SlipFinder {
    let session: LearnerSession
    let terminal: SessionTerminal
    let lab: Lab?

    /// Returns the common mistake that explains why a goal of `step` is unmet.
    ///
    /// - Parameter gap: What is missing for the goal.
    /// - Parameter last: The learner's last command in `step`.
    func slip(behind gap: Checklist.Gap, of step: Lab.Step, after last: EndedCommand?) -> Slip? {
        let ofCommand = last.flatMap { emptyVariable(in: $0) ?? defaultContainer(in: $0) }
        switch gap.subject {
        case .object(let object): return slip(of: object) ?? atMaster(for: step) ?? ofCommand
        case .runningPod(let pod):
            return slip(of: pod) ?? notRunning(pod) ?? atMaster(for: step) ?? ofCommand
        case .place(let place):
            let needed = resolved(place)
            if case .pod(let pod, _) = needed {
                if let slip = slip(of: pod) ?? notRunning(pod) { return slip }
                if cached(pod) == nil { return nil }
            }
            return wrongPlace(for: needed, after: last) ?? ofCommand
        case nil: return atMaster(for: step) ?? ofCommand
        }
    }

    /// Returns the common mistake that made the command `ended` fail.
    ///
    /// - Parameter place: The machine or pod in which the step's first unmet goal expects a
    ///   command.
    func slip(behind ended: EndedCommand, place: CommandPlace?) -> Slip? {
        guard ended.command?.isOwn == false, ended.hasFailed else { return nil }
        let slip =
            slipOfRequests(in: ended) ?? defaultContainer(in: ended) ?? missingDirectory(in: ended)
            ?? emptyVariable(in: ended)
        guard slip == nil, let place else { return slip }
        let needed = resolved(place)
        // Do not send the learner to a pod that does not exist yet.
        if case .pod(let pod, _) = needed, cached(pod) == nil {
            return wrongPlace(for: nil, after: ended)
        }
        return wrongPlace(for: needed, after: ended)
    }

    // MARK: - Objects

    private func all(like object: NamedObject) -> [Value] {
        object.resource.map { session.cluster.cachedObjects($0) } ?? []
    }

    private func cached(_ object: NamedObject) -> Value? {
        object.resource.flatMap {
            session.cluster.cachedObject($0, namespace: object.namespace, name: object.name)
        }
    }

    /// Returns the mistake that concerns `object`: the object is still being deleted, or the
    /// learner created it in another namespace or under a similar name.
    private func slip(of object: NamedObject) -> Slip? {
        if let value = cached(object) {
            return value["metadata"]["deletionTimestamp"] == nil ? nil : .beingDeleted(object)
        }
        // Ignore objects whose names a controller has generated, and objects that the lab asks for.
        return lookalike(of: object) { other, value in
            value["metadata"]["ownerReferences"] == nil && lab?.hasGoal(about: other) != true
                && (other.name == object.name || lab?.mentions(other.name) != true)
        }
    }

    /// Looks for an object that the learner may have confused with `object`, and returns the
    /// corresponding mistake. Only objects for which `mayBeMeant` returns true are considered.
    private func lookalike(
        of object: NamedObject, mayBeMeant: (NamedObject, Value) -> Bool = { _, _ in true }
    ) -> Slip? {
        let others = all(like: object).compactMap { value -> NamedObject? in
            var other = object
            other.name = value["metadata"]["name"].string ?? ""
            other.namespace = value["metadata"]["namespace"].string ?? ""
            let isNear =
                other.namespace == object.namespace
                ? Self.isMisspelling(other.name, of: object.name) : other.name == object.name
            return isNear && mayBeMeant(other, value) ? other : nil
        }
        if let other = others.first(where: { $0.name == object.name }) {
            return .otherNamespace(object, found: other.namespace)
        }
        return others.first.map { .similarName(object, found: $0.name) }
    }

    /// Whether `name` is probably a typing error for `other`. Names that differ only in digits,
    /// such as `web-0` and `web-1`, are not treated as typing errors.
    private static func isMisspelling(_ name: String, of other: String) -> Bool {
        name.filter { !$0.isNumber } != other.filter { !$0.isNumber }
            && Suggestion.distance(name, other) <= (other.count > 4 ? 2 : 1)
    }

    private func notRunning(_ pod: NamedObject) -> Slip? {
        guard let status = cached(pod)["status"] else { return nil }
        let states = status.list("containerStatuses").map { $0["state"] }
        let waits = (states + status.list("initContainerStatuses").map { $0["state"] })
            .compactMap { $0["waiting"]["reason"].string }
        if waits.contains("CrashLoopBackOff") || states.contains(where: { $0["terminated"] != nil })
        {
            return .podEnded(pod)
        }
        let isUnschedulable = status.list("conditions").contains {
            $0["type"] == "PodScheduled" && $0["status"] == "False"
        }
        if isUnschedulable
            || waits.contains(where: { !["ContainerCreating", "PodInitializing"].contains($0) })
        {
            return .podCannotStart(pod)
        }
        return status["phase"] == "Pending" ? .podStarting(pod) : nil
    }

    // MARK: - Places

    private var master: String { session.master.place.hostname }

    /// Where the learner's shell runs; nil on the master.
    private var here: CommandPlace? {
        guard let place = terminal.shell?.process.machine.place else { return nil }
        guard let container = place.container, let (namespace, name) = container.pod.splitOnce("/")
        else { return place.hostname == master ? nil : .host(place.hostname) }
        return NamedObject(kind: "pod", name: name, namespace: namespace).map {
            .pod($0, container: nil)
        }
    }

    /// If `place` is a host name that matches no node, returns the pod with that name. Returns nil
    /// if `place` is the master.
    private func resolved(_ place: CommandPlace) -> CommandPlace? {
        guard case .host(let name) = place else { return place }
        if name == master { return nil }
        if session.cluster.node(name) != nil { return place }
        var pod = NamedObject(kind: "pod", name: name, namespace: "default")
        if let missing = pod, case .otherNamespace(_, let found) = lookalike(of: missing),
            cached(missing) == nil
        {
            pod?.namespace = found
        }
        return pod.map { .pod($0, container: nil) }
    }

    /// Returns a mistake if the learner's shell does not run in the place `needed`, where nil means
    /// the master. Returns nil if the last command reached that place anyway, as
    /// `kubectl exec POD -- COMMAND` does.
    private func wrongPlace(for needed: CommandPlace?, after last: EndedCommand?) -> Slip? {
        func isNeeded(_ host: String, _ container: RunPlace.Container?) -> Bool {
            switch needed {
            case nil: host == master && container == nil
            case .host(let name): host == name
            case .pod(let pod, let name):
                container?.pod == "\(pod.namespace)/\(pod.name)"
                    && [nil, container?.name].contains(name)
            }
        }
        guard session.cluster.real == nil, let shell = terminal.shell?.process.machine.place,
            !isNeeded(shell.hostname, shell.container)
        else { return nil }
        let sent = last?.result.record.ownEffects.filter { $0.host != last?.result.record.host }
        return sent?.contains { isNeeded($0.host, $0.container) } == true
            ? nil : .wrongPlace(here, needed: needed)
    }

    /// Returns a mistake if the solution of `step` runs only on the master and the learner's shell runs elsewhere.
    private func atMaster(for step: Lab.Step) -> Slip? {
        guard let lab else { return nil }
        let commands = Solution(lab).commands(of: step).drop { $0.input == ["exit"] }
        let staysOnMaster = commands.allSatisfy { command in
            let words = command.input.flatMap { $0.parts(between: " ") }
            return command.prompt.text.hasPart("@\(master) ")
                && !words.contains(where: ["ssh", "exec", "debug", "-it"].contains)
        }
        return staysOnMaster && !commands.isEmpty ? wrongPlace(for: nil, after: nil) : nil
    }

    // MARK: - Commands

    private static let verbsInContainers = ["attach", "cp", "exec", "logs", "port-forward"]

    /// Returns the mistake behind a failed API request of the command, for example a request for a
    /// pod in the wrong namespace.
    private func slipOfRequests(in ended: EndedCommand) -> Slip? {
        let errors = ended.result.output.filter { $0.lowercased().hasPrefix("error") }
        func isNamed(_ name: String, _ problem: String) -> Bool {
            errors.contains { $0.hasPart("\"\(name)\" \(problem)") }
        }
        for effect in ended.result.record.ownEffects.reversed() where !errors.isEmpty {
            guard case .request(let request) = effect.action,
                var object = NamedObject(
                    kind: request.resource.parts(between: "/").first ?? "", name: request.name,
                    namespace: request.namespace)
            else { continue }
            if request.status == 404, isNamed(object.name, "not found") {
                return lookalike(of: object)
            }
            if request.status == 409 {
                // A create request has no name in its path, so take the name from the error
                // message.
                object.name =
                    all(like: object).compactMap { $0["metadata"]["name"].string }
                    .first { isNamed($0, "already exists") } ?? ""
                return cached(object) == nil ? nil : slip(of: object)
            }
            if object.kind == "Pod", Self.verbsInContainers.contains(effect.subcommand),
                request.refusedBy != .authorization, let slip = notRunning(object)
            {
                return slip
            }
        }
        return nil
    }

    private func defaultContainer(in ended: EndedCommand) -> Slip? {
        let output = ended.result.output
        guard ended.hasFailed,
            output.contains(where: { $0.hasPart("No such file") }),
            let line = output.first(where: { $0.hasPrefix("Defaulted container ") }),
            let names = line.splitOnce(" out of: ")?.1.parts(between: ", "),
            let chosen = line.components(between: "\"", and: "\"").first
        else { return nil }
        // Skip the containers that kubectl lists with a suffix, such as `setup (init)`. Those
        // containers are usually not running.
        let others = names.filter { $0 != chosen && !$0.contains(" ") }
        return others.isEmpty ? nil : .defaultContainer(chosen, others: others)
    }

    private func missingDirectory(in ended: EndedCommand) -> Slip? {
        guard let process = terminal.shell?.process, let line = ended.command?.input.first,
            ended.result.record.ownEffects.allSatisfy({ $0.host == ended.result.record.host })
        else { return nil }
        let writers = ended.result.record.runs.map(\.arguments).filter {
            ["cp", "mv", "tee", "touch"].contains($0.first)
        }
        let redirected = line.parts(between: ">").dropFirst().compactMap {
            $0.parts(between: " ", omittingEmpty: true).first
        }
        for path in writers.compactMap(\.last) + redirected {
            guard let slash = path.lastIndex(of: "/"), slash != path.startIndex,
                ended.result.output.contains(where: { $0.hasPart(path) })
            else { continue }
            let directory = String(path[..<slash])
            if !process.files.exists(process.resolve(directory)) {
                return .missingDirectory(directory)
            }
        }
        return nil
    }

    private func emptyVariable(in ended: EndedCommand) -> Slip? {
        guard let shell = terminal.shell, let line = ended.command?.input.first,
            shell.process.machine.place.hostname == ended.result.record.host,
            let name = Self.variables(in: line).first(where: { shell.value($0) ?? "" == "" })
        else { return nil }
        let isForPod = line.hasPart(" exec ") && line.splitOnce(" -- ")?.1.hasPart(name) == true
        // If the pod does not define the variable either, the learner meant a variable of the local
        // shell.
        return .emptyVariable(name, isForPod: isForPod && isSetInPod(name, after: ended))
    }

    /// Whether `variable` is defined in the pod in which the command `ended` ran a program.
    private func isSetInPod(_ variable: String, after ended: EndedCommand) -> Bool {
        guard let path = ended.result.record.ownEffects.compactMap(\.container?.pod).last,
            let (namespace, name) = path.splitOnce("/"),
            let spec = NamedObject(kind: "pod", name: name, namespace: namespace).flatMap(cached)[
                "spec"]
        else { return false }
        // Also accept a name with `_SERVICE_`, because the kubelet adds such variables for each
        // Service.
        return variable.hasPart("_SERVICE_")
            || spec.list("containers").contains { container in
                container["envFrom"] != nil
                    || container.list("env").contains { $0.text("name") == variable }
            }
    }

    /// Returns the names of the variables that the shell expands in `line`. A variable is omitted
    /// if `line` also assigns the variable, or gives it a default as in `${PORT:-80}`.
    private static func variables(in line: String) -> [String] {
        func isInName(_ character: Character) -> Bool {
            character.isASCII && (character.isLetter || character.isNumber || character == "_")
        }
        var names: [String] = []
        var unexpanded = ""
        var quote: Character?
        var rest = line[...]
        while let character = rest.popFirst() {
            unexpanded.append(character)
            if character == quote {
                quote = nil
            } else if quote == nil, "'\"".contains(character) {
                quote = character
            } else if quote != "'", character == "\\" {
                rest = rest.dropFirst()
            } else if quote != "'", character == "$" {
                let hasBraces = rest.first == "{"
                let name = rest.dropFirst(hasBraces ? 1 : 0).prefix(while: isInName)
                rest = rest[name.endIndex...]
                if name.first?.isLetter == true, !hasBraces || rest.first == "}" {
                    names.append(String(name))
                }
            }
        }
        let words = unexpanded.split { !isInName($0) }
        return names.filter { !words.contains($0[...]) }
    }
}

extension EndedCommand {
    /// Whether a program has failed, or a server has refused a request.
    fileprivate var hasFailed: Bool {
        result.exitCode.map { $0 != 0 } ?? !result.record.failedRuns.isEmpty
            || result.record.ownEffects.contains { effect in
                if case .http(let request) = effect.action { request.status >= 400 } else { false }
            }
    }
}
