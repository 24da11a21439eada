package import API
import Client
import Encoding
import Simulation

/// Everything that a learner's controller remembers between two runs of its program. A crash erases this state.
///
/// On a cluster, ``ProgramController`` holds this state. In a hunt, `ProgramPosition` holds it.
///
/// **Invariant:** Each event in `heard` and each entry of `results` is passed to exactly one
/// successful run of the program.
struct ProgramState: Sendable {
    /// The `note` and `results` of the program's next input.
    private struct Memory: Hashable {
        var note = Value.null
        var results: [Value] = []
    }

    let role: ProgramRole
    /// The cached objects in the form that kubectl shows, keyed by the resource's plural name.
    private var objects: [String: [NamespacedName: Value]] = [:]
    /// The memories, keyed by the result of `memoryKey(of:)`.
    private var memories: [NamespacedName?: Memory] = [:]
    /// For each object, the relevant events since the program last ran for that object.
    private var heard: [NamespacedName: [Value]] = [:]
    /// When the program wants to run again for each object.
    private(set) var timers: [NamespacedName: SimulatedInstant] = [:]
    /// Whether the last answer had no note, although the answer before it had one.
    private var hasErasedNote = false

    /// Creates the state of a program that has just started. `list` returns the first list of each watched resource.
    init(_ role: ProgramRole, listing list: (APIResource) -> [Value]) {
        self.role = role
        for resource in role.watched {
            for object in list(resource) where role.sees(object) {
                objects[resource.name, default: [:]][NamespacedName(of: object)] =
                    Self.shown(object, of: resource)
            }
        }
    }

    // MARK: - The cache

    /// The objects that the program is asked about, in the order of their names.
    var subjects: [NamespacedName] {
        list(role.subject, in: nil).filter(role.serves).map(NamespacedName.init(of:))
    }

    /// The cached object `name`; nil if it is gone, or the program has no work to do for it.
    func subject(_ name: NamespacedName) -> Value? {
        objects[role.subject.name]?[name].flatMap { role.serves($0) ? $0 : nil }
    }

    /// Puts `event` into the cache, and returns the objects about which the program must be asked.
    mutating func hear(_ event: WatchEvent, of resource: APIResource) -> [NamespacedName] {
        let object = Self.shown(event.object, of: resource)
        let name = NamespacedName(of: object)
        let old = objects[resource.name]?[name]
        let isDeleted = event.type == .deleted
        guard role.sees(object), isDeleted ? old != nil : old != object else { return [] }
        objects[resource.name, default: [:]][name] = isDeleted ? nil : object
        if resource.kind == Node.kind, !isDeleted, let old,
            Node(object).isHeartbeat(after: Node(old))
        {
            return []
        }
        var due: [NamespacedName] = []
        if role.cached.contains(resource) {
            let type = isDeleted ? "DELETED" : old == nil ? "ADDED" : "MODIFIED"
            due = concerned(by: [object, isDeleted ? nil : old].compactMap(\.self))
            for name in due {
                heard[name, default: []].append(["type": .string(type), "object": object])
            }
        }
        guard resource == role.subject else { return due }
        if subject(name) == nil
            || old.map({ $0["metadata"]["uid"] != object["metadata"]["uid"] }) == true
        {
            memories[name] = nil
            heard[name] = nil
            timers[name] = nil
        }
        return subject(name) == nil ? due : due + [name]
    }

    /// Returns the events that turn the cached objects into the new list `objects`.
    func changes(to objects: [Value], of resource: APIResource) -> [WatchEvent] {
        EventLane.changes(
            from: list(resource, in: nil), to: objects.map { Self.shown($0, of: resource) })
    }

    /// - Parameter versions: The new version of a changed object, followed by its old version.
    private func concerned(by versions: [Value]) -> [NamespacedName] {
        list(role.subject, in: scope(of: NamespacedName(of: versions[0])))
            .filter { subject in
                role.serves(subject) && versions.contains { role.concerns($0, subject) }
            }.map(NamespacedName.init(of:))
    }

    private func list(_ resource: APIResource, in namespace: String?) -> [Value] {
        (objects[resource.name] ?? [:])
            .filter { namespace == nil || !resource.isNamespaced || $0.key.namespace == namespace }
            .sorted { $0.key < $1.key }.map(\.value)
    }

    /// Returns the object with `apiVersion` and `kind`, and without `managedFields`.
    private static func shown(_ object: Value, of resource: APIResource) -> Value {
        var object = object
        object["apiVersion"] = .string(resource.groupVersionResource.groupVersion.description)
        object["kind"] = .string(resource.kind)
        object["metadata"]["managedFields"] = nil
        return object
    }

    // MARK: - One run

    /// What the program reads about the cached object `subject`.
    func input(about subject: Value, at now: SimulatedInstant) -> ProgramInput {
        let name = NamespacedName(of: subject)
        let memory = memories[memoryKey(of: name)] ?? Memory()
        let cache = role.cached.map { ($0.name, Value.array(list($0, in: scope(of: name)))) }
        let document: Value = [
            "object": subject, "cache": .object(Object(cache)), "heard": .array(heard[name] ?? []),
            "note": memory.note, "results": .array(memory.results),
            "time": .int(Int64(now.secondsSinceEpoch)),
        ]
        return ProgramInput(document: document, isTimed: timers[name] != nil)
    }

    /// Applies the answer of a successful run for the object `name`.
    mutating func accept(_ plan: ProgramPlan, about name: NamespacedName, at now: SimulatedInstant)
    {
        heard[name] = nil
        hasErasedNote = plan.note.isNull && memories[memoryKey(of: name)]?.note.isNull == false
        memories[memoryKey(of: name)] = Memory(note: plan.note)
        timers[name] = plan.delay.map { now.advanced(by: $0) }
    }

    /// Records the result of a write for `name`. A nil `result` means that the write was not sent.
    mutating func note(
        _ result: Result<Value, Status>?, of write: ProgramWrite, for name: NamespacedName
    ) {
        var entry: Value = ["write": write.asPrinted, "outcome": "skipped"]
        switch result {
        case .success(var stored)?:
            stored["metadata"]["managedFields"] = nil
            entry["outcome"] = "done"
            entry["object"] = stored
        case .failure(let status)?:
            entry["outcome"] = status.isRefusal ? "refused" : "unknown"
            entry["code"] = Value(count: status.code)
            entry["message"] = .string(status.message)
        case nil: break
        }
        memories[memoryKey(of: name)]?.results.append(entry)
    }

    /// The object to which a note belongs; nil for a note that all objects share.
    private func memoryKey(of name: NamespacedName) -> NamespacedName? {
        role.isClusterWide ? nil : name
    }

    /// The namespace whose objects matter for the object `name`; nil for all namespaces.
    private func scope(of name: NamespacedName) -> String? {
        role.isClusterWide || name.namespace.isEmpty || !role.subject.isNamespaced
            ? nil : name.namespace
    }

    // MARK: - For boards, stories and searches

    /// The program's notes and timers, for the board.
    var remarks: [Remark] {
        memories.sorted { $0.key?.description ?? "" < $1.key?.description ?? "" }
            .compactMap { Self.remark(on: $0.value.note, of: $0.key) }
            + (timers.isEmpty ? [] : [.timer])
    }

    /// The details for the description of a run: cache size, last error line, note and timer.
    func remarks(on answer: ProgramAnswer, about name: NamespacedName) -> [Remark] {
        let resource = role.cached.first { $0.kind == Pod.kind } ?? role.cached.first
        let remarks: [Remark?] = [
            resource.map { .cached(count: list($0, in: scope(of: name)).count, kind: $0.kind) },
            answer.errorLines.last.map(Remark.text),
            hasErasedNote
                ? .programNote("null", owner: nil)
                : Self.remark(on: memories[memoryKey(of: name)]?.note ?? .null, of: nil),
            timers[name] == nil ? nil : .timer,
        ]
        return remarks.compactMap(\.self)
    }

    private static func remark(on note: Value, of owner: NamespacedName?) -> Remark? {
        let json = String(decoding: JSONWriter.compact(note, escapesHTML: false), as: UTF8.self)
        return note.isNull ? nil : .programNote(json, owner: owner?.name)
    }

    /// The notes, results and events that the next inputs will contain.
    var memory: [Value] {
        let memories = memories.map { key, memory -> Value in
            [.string(key?.description ?? ""), memory.note, .array(memory.results)]
        }
        let heard = heard.map { name, events -> Value in
            [.string(name.description), .array(events)]
        }
        return (memories + heard).sorted { $0.precedes($1) }
    }

    /// Hashes all the state that can affect a later input.
    func hash(into hasher: inout Hasher) {
        hasher.combine(objects)
        hasher.combine(memories)
        hasher.combine(heard)
        hasher.combine(timers)
    }
}

extension Status {
    /// Whether the write definitely failed. False after a timeout or a server error, because it may have been stored.
    package var isRefusal: Bool { code < 499 }
}
