import Etcd

/// Upstream: etcd's tests/common/kv_test.go covers these cases and more.
let rangeCases: [ConformanceCase] = [
    ConformanceCase("ranges are half open, prefixes end before the next key") { context in
        for name in ["a", "b", "b1", "b2", "c"] { try await context.put(name, "") }
        let found = try await context.texts(.between(context.key("b"), context.key("c")))
        try context.expect(found, is: ["b=", "b1=", "b2="], "[b, c)")
        try context.expect(
            try await context.texts(.prefix(context.key("b"))), is: ["b=", "b1=", "b2="], "b*")
        try context.expect(try await context.texts(.key(context.key("b"))), is: ["b="], "b")
        try context.expect(
            try await context.texts(.between(context.key("c"), context.key("b"))), is: [], "[c, b)")
        try await context.expect(.emptyKey) { _ = try await context.texts(.key(Key(""))) }
    },
    ConformanceCase("a limit says that there is more, and the count is of all") { context in
        for name in ["a", "b", "c"] { try await context.put(name, name) }
        var request = RangeRequest(context.corner)
        for (limit, names, hasMore) in [
            (0, ["a=a", "b=b", "c=c"], false), (2, ["a=a", "b=b"], true),
            (3, ["a=a", "b=b", "c=c"], false),
        ] {
            request.limit = limit
            let page = try await context.etcd.range(request)
            try context.expect(context.texts(page.keyValues), is: names, "limit \(limit)")
            try context.expect(page.hasMore, is: hasMore, "more")
            try context.expect(page.count, is: 3, "count")
        }
        request.countOnly = true
        let counted = try await context.etcd.range(request)
        try context.expect(counted.keyValues.isEmpty && !counted.hasMore, "only a count")
        try context.expect(counted.count, is: 3, "count")
    },
    ConformanceCase("keys can be had without values") { context in
        try await context.put("a", "long")
        try context.expect(
            try await context.texts { $0.keysOnly = true }, is: ["a="], "keys only")
    },
    ConformanceCase("an answer can be sorted by anything, and is cut after that") { context in
        // The creation order is a, b, c. The modification order is a, c, b. Key a has version 1, and b and c have 2.
        try await context.put("a", "2")
        try await context.put("b", "x")
        try await context.put("c", "x")
        try await context.put("c", "1")
        try await context.put("b", "3")
        let cases: [(RangeRequest.SortTarget, RangeRequest.SortOrder, String)] = [
            (.key, .descend, "cba"), (.key, .none, "abc"), (.create, .descend, "cba"),
            (.mod, .ascend, "acb"), (.mod, .none, "acb"), (.value, .ascend, "cab"),
            (.value, .descend, "bac"), (.version, .ascend, "abc"), (.version, .none, "abc"),
        ]
        for (target, order, names) in cases {
            var request = RangeRequest(context.corner)
            request.sortTarget = target
            request.sortOrder = order
            for limit in [0, 2] {
                request.limit = limit
                let found = try await context.etcd.range(request)
                let letters = context.texts(found.keyValues).compactMap(\.first)
                let wanted = limit == 0 ? names : String(names.prefix(2))
                try context.expect(String(letters), is: wanted, "\(target) \(order)")
                try context.expect(found.hasMore, is: limit == 2, "more")
                try context.expect(found.count, is: 3, "count")
            }
        }
    },
    ConformanceCase("revisions choose among keys, and the count does not notice") { context in
        let first = try await context.put("a", "1")
        let second = try await context.put("b", "1")
        let third = try await context.put("a", "2")
        func names(_ change: (inout RangeRequest) -> Void) async throws -> [String] {
            var request = RangeRequest(context.corner)
            change(&request)
            let found = try await context.etcd.range(request)
            try context.expect(found.count, is: 2, "count")
            return context.texts(found.keyValues)
        }
        try context.expect(try await names { $0.modRevisions.min = third }, is: ["a=2"], "min mod")
        try context.expect(try await names { $0.modRevisions.max = second }, is: ["b=1"], "max mod")
        try context.expect(
            try await names { $0.createRevisions.max = first }, is: ["a=2"], "max create")
        try context.expect(
            try await names { $0.createRevisions.min = second }, is: ["b=1"], "min create")
        try context.expect(
            try await names { $0.modRevisions.min = third + 1 }, is: [], "none so new")
    },
    ConformanceCase("a read in the past sees what was there; none of the future") { context in
        let first = try await context.put("a", "1")
        try await context.put("a", "2")
        let third = try await context.delete("a")
        try context.expect(try await context.texts { $0.revision = first }, is: ["a=1"], "first")
        try context.expect(
            try await context.texts { $0.revision = first + 1 }, is: ["a=2"], "second")
        try context.expect(try await context.texts { $0.revision = third }, is: [], "third")
        try await context.expect(.futureRevision) {
            _ = try await context.texts { $0.revision = third + 1_000_000 }
        }
    },
    ConformanceCase("a serializable read sees what its own member has") { context in
        try await context.put("a", "1")
        // A member has applied the writes that it acknowledged, but another member may lag briefly.
        for _ in 0..<50 {
            if try await context.texts(nil, { $0.isSerializable = true }) == ["a=1"] { return }
            try await context.pause(.milliseconds(100))
        }
        throw Discrepancy(description: "the write is not seen")
    },
]

let putCases: [ConformanceCase] = [
    ConformanceCase("a key counts its versions, and begins anew after a deletion") { context in
        let first = try await context.put("a", "1")
        let second = try await context.put("a", "2")
        try context.expect(second, is: first + 1, "the revision")
        var found = try await context.etcd.range(RangeRequest(context.corner)).keyValues
        try context.expect(found.map(\.createRevision), is: [first], "created")
        try context.expect(found.map(\.modRevision), is: [second], "modified")
        try context.expect(found.map(\.version), is: [2], "version")
        try await context.delete("a")
        let fourth = try await context.put("a", "3")
        found = try await context.etcd.range(RangeRequest(context.corner)).keyValues
        try context.expect(found.map(\.createRevision), is: [fourth], "created again")
        try context.expect(found.map(\.version), is: [1], "version")
    },
    ConformanceCase("a put gives back what was there if asked") { context in
        var request = PutRequest(context.key("a"), BytesPayload([49]))
        try context.expect(
            try await context.etcd.put(request).previous == nil, "nothing to give back")
        request.withPrevious = true
        let previous = try await context.etcd.put(request).previous
        try context.expect(previous.map { context.text($0) }, is: "a=1", "previous")
    },
    ConformanceCase("a put can keep the value, or the lease, of a key that is there") { context in
        let lease = try await context.etcd.grantLease(timeToLive: 600, id: 0).id
        try await context.put("a", "1", lease: lease)
        var request = PutRequest(context.key("a"), BytesPayload([50]))
        request.ignoresLease = true
        try await context.etcd.put(request)
        var found = try await context.etcd.range(RangeRequest(context.corner)).keyValues
        try context.expect(context.texts(found), is: ["a=2"], "the value")
        try context.expect(found.map(\.lease), is: [lease], "the lease stays")
        request = PutRequest(context.key("a"), BytesPayload([]))
        request.ignoresValue = true
        try await context.etcd.put(request)
        found = try await context.etcd.range(RangeRequest(context.corner)).keyValues
        try context.expect(context.texts(found), is: ["a=2"], "the value stays")
        try context.expect(found.map(\.lease), is: [0], "the lease")
        request.key = context.key("nobody")
        let wanted = request
        try await context.expect(.keyNotFound) { try await context.etcd.put(wanted) }
        try await context.etcd.revokeLease(lease)
    },
    ConformanceCase("a put that contradicts itself is refused") { context in
        var request = PutRequest(context.key("a"), BytesPayload([49]))
        request.ignoresValue = true
        let valued = request
        try await context.expect(.valueProvided) { try await context.etcd.put(valued) }
        request = PutRequest(context.key("a"), BytesPayload([49]), lease: 7)
        request.ignoresLease = true
        let leased = request
        try await context.expect(.leaseProvided) { try await context.etcd.put(leased) }
        try await context.expect(.leaseNotFound) {
            try await context.put("a", "1", lease: 0x7fff_1234)
        }
        try await context.expect(.emptyKey) {
            try await context.etcd.put(PutRequest(Key(""), BytesPayload([49])))
        }
    },
    ConformanceCase("a request of more than 1.5 MiB is refused") { context in
        let value = BytesPayload([UInt8](repeating: 120, count: 1_600_000))
        try await context.expect(.requestTooLarge) {
            try await context.etcd.put(PutRequest(context.key("a"), value))
        }
    },
    ConformanceCase("a deletion counts, and gives back what was there if asked") { context in
        for name in ["a", "b", "c"] { try await context.put(name, name) }
        let before = try await context.revision()
        var request = DeleteRangeRequest(.between(context.key("a"), context.key("c")))
        request.withPrevious = true
        let response = try await context.etcd.deleteRange(request)
        try context.expect(response.deleted, is: 2, "deleted")
        try context.expect(context.texts(response.previous), is: ["a=a", "b=b"], "previous")
        try context.expect(response.header.revision, is: before + 1, "one revision for both")
        let nothing = try await context.etcd.deleteRange(request)
        try context.expect(nothing.deleted, is: 0, "deleted")
        try context.expect(nothing.header.revision, is: before + 1, "no revision for nothing")
    },
]
