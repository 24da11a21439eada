import Etcd

let watchCases: [ConformanceCase] = [
    ConformanceCase("a watch from the past tells the history, then what happens") { context in
        let first = try await context.put("a", "1")
        try await context.put("a", "2")
        var request = WatchRequest(context.corner)
        request.startRevision = first
        request.withPrevious = true
        let watch = try await context.etcd.watch(request)
        var seen = try await context.events(watch, 2)
        try await context.delete("a")
        seen += try await context.events(watch, 1)
        watch.cancel()
        try context.expect(
            seen,
            is: [
                "put a=1 @0", "put a=2 @1 was a=1", "delete a= @2 was a=2",
            ].map { context.absolute($0, first) }, "the events")
    },
    ConformanceCase("a watch from the past tells all of it at once") { context in
        let first = try await context.put("a", "1")
        for value in ["2", "3"] { try await context.put("a", value) }
        try await context.delete("a")
        var request = WatchRequest(context.corner)
        request.startRevision = first
        let watch = try await context.etcd.watch(request)
        let revisions = try await watch.nextResponse()?.events.map(\.keyValue.modRevision) ?? []
        watch.cancel()
        try context.expect(
            revisions.map { $0 - first }, is: [0, 1, 2, 3], "revisions in one answer")
    },
    ConformanceCase("a watch without a start tells what comes") { context in
        try await context.put("a", "1")
        let watch = try await context.etcd.watch(WatchRequest(context.corner))
        // A real etcd may need a moment to register the watch.
        try await context.pause(.milliseconds(300))
        let second = try await context.put("a", "2")
        try await context.put("b", "1")
        let seen = try await context.events(watch, 2)
        watch.cancel()
        try context.expect(
            seen, is: ["put a=2 @0", "put b=1 @1"].map { context.absolute($0, second) },
            "the events")
    },
    ConformanceCase("the writes of one revision are told together") { context in
        let start = try await context.revision() + 1
        _ = try await context.etcd.transaction(
            TransactionRequest(success: [
                context.operation(put: "a", "1"), context.operation(put: "b", "1"),
            ]))
        var request = WatchRequest(context.corner)
        request.startRevision = start
        let watch = try await context.etcd.watch(request)
        let events = try await watch.next() ?? []
        watch.cancel()
        try context.expect(events.map { context.text($0.keyValue) }, is: ["a=1", "b=1"], "events")
    },
    ConformanceCase("a watch can leave out puts, or deletions") { context in
        let start = try await context.put("a", "1")
        try await context.delete("a")
        try await context.put("b", "1")
        try await context.delete("b")
        for (excluded, wanted) in [
            (KeyValueEvent.Kind.put, ["delete a= @1", "delete b= @3"]),
            (.delete, ["put a=1 @0", "put b=1 @2"]),
        ] {
            var request = WatchRequest(context.corner)
            request.startRevision = start
            request.excluded = [excluded]
            let watch = try await context.etcd.watch(request)
            let seen = try await context.events(watch, 2)
            watch.cancel()
            try context.expect(
                seen, is: wanted.map { context.absolute($0, start) }, "without \(excluded)")
        }
    },
    ConformanceCase("a watch of one key, and of a range, tells of no other") { context in
        let start = try await context.put("a", "1")
        for name in ["b", "c", "d"] { try await context.put(name, "1") }
        for (range, wanted) in [
            (KeyRange.key(context.key("b")), ["put b=1 @1"]),
            (.between(context.key("b"), context.key("d")), ["put b=1 @1", "put c=1 @2"]),
        ] {
            var request = WatchRequest(range)
            request.startRevision = start
            let watch = try await context.etcd.watch(request)
            let seen = try await context.events(watch, wanted.count)
            watch.cancel()
            try context.expect(seen, is: wanted.map { context.absolute($0, start) }, "\(range)")
        }
    },
    ConformanceCase("a watch of the future waits for it") { context in
        let now = try await context.put("a", "1")
        var request = WatchRequest(context.corner)
        request.startRevision = now + 2
        let watch = try await context.etcd.watch(request)
        try await context.put("a", "2")
        try await context.put("a", "3")
        let seen = try await context.events(watch, 1)
        watch.cancel()
        try context.expect(seen, is: [context.absolute("put a=3 @2", now)], "the events")
    },
    ConformanceCase("a watch that starts before the last compaction is told so") { context in
        let first = try await context.put("a", "1")
        let second = try await context.put("a", "2")
        try await context.etcd.compact(to: second)
        var request = WatchRequest(context.corner)
        request.startRevision = first
        let watch = try await context.etcd.watch(request)
        do {
            _ = try await watch.next()
            throw Discrepancy(description: "the watch is not cancelled")
        } catch EtcdError.compacted(let revision) {
            try context.expect(revision, is: second, "the revision it may start at")
        }
        request.startRevision = second
        let exact = try await context.etcd.watch(request)
        let seen = try await context.events(exact, 1)
        exact.cancel()
        try context.expect(seen, is: [context.absolute("put a=2 @1", first)], "the events")
    },
    ConformanceCase("a watch says how far it is when asked") { context in
        let revision = try await context.put("a", "1")
        var request = WatchRequest(context.corner)
        request.startRevision = revision
        let watch = try await context.etcd.watch(request)
        _ = try await context.events(watch, 1)
        // etcd may ignore the request if the watch is not synced yet.
        try await context.pause(.milliseconds(300))
        watch.requestProgress()
        let notice = try await watch.nextResponse()
        watch.cancel()
        try context.expect(notice?.isProgress, is: true, "a notice without events")
        try context.expect(notice?.header.revision, is: revision, "its revision")
    },
]

extension CaseContext {
    /// The next events, at least `count` of them, as short texts.
    func events(_ watch: any KeyValueWatch, _ count: Int) async throws -> [String] {
        var seen: [String] = []
        while seen.count < count, let events = try await watch.next() {
            seen += events.map { event in
                let verb = event.kind == .put ? "put" : "delete"
                let previous = event.previous.map { " was \(text($0))" } ?? ""
                return "\(verb) \(text(event.keyValue)) @\(event.keyValue.modRevision)" + previous
            }
        }
        return seen
    }

    /// Adds `first` to each relative revision in `text`, such as the `@2` in `put a=1 @2`.
    func absolute(_ text: String, _ first: Int64) -> String {
        let words = text.split(separator: " ", omittingEmptySubsequences: false).map { word in
            guard word.hasPrefix("@"), let offset = Int64(word.dropFirst()) else {
                return String(word)
            }
            return "@\(first + offset)"
        }
        return words.joined(separator: " ")
    }
}
