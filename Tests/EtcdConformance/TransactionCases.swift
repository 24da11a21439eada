import Etcd

let transactionCases: [ConformanceCase] = [
    ConformanceCase("every target compares in every way, and a missing key counts as zero") {
        context in
        let revision = try await context.put("a", "m")
        let key = context.key("a")
        let missing = context.key("nobody")
        typealias Compare = TransactionRequest.Compare
        let cases: [(Compare, Bool)] = [
            (.value(key, .equal, [109]), true), (.value(key, .notEqual, [109]), false),
            (.value(key, .less, [110]), true), (.value(key, .greater, [110]), false),
            (.version(key, .equal, 1), true), (.version(key, .greater, 1), false),
            (.modRevision(key, .equal, revision), true),
            (.modRevision(key, .less, revision), false),
            (.createRevision(key, .notEqual, 0), true), (.lease(key, .equal, 0), true),
            (.modRevision(missing, .equal, 0), true), (.version(missing, .less, 1), true),
            (.createRevision(missing, .greater, 0), false), (.lease(missing, .equal, 0), true),
            // A missing key has no value, so even "not equal" is false.
            (.value(missing, .notEqual, [109]), false), (.value(missing, .equal, []), false),
        ]
        for (compare, holds) in cases {
            let request = TransactionRequest(compare: [compare], success: [])
            let response = try await context.etcd.transaction(request)
            try context.expect(response.succeeded, is: holds, "\(compare)")
        }
    },
    ConformanceCase("a comparison of a range has to hold for every key in it") { context in
        try await context.put("a", "1")
        try await context.put("b", "1")
        try await context.put("b", "1")
        func holds(
            _ relation: TransactionRequest.Relation,
            _ target: TransactionRequest.Compare.Target, _ range: KeyRange? = nil
        ) async throws -> Bool {
            let compare = TransactionRequest.Compare(range ?? context.corner, relation, target)
            let request = TransactionRequest(compare: [compare], success: [])
            let response = try await context.etcd.transaction(request)
            return response.succeeded
        }
        try context.expect(try await holds(.equal, .value([49])), "all are 1")
        try context.expect(try await !holds(.equal, .version(1)), "b has version 2")
        try context.expect(try await holds(.greater, .version(0)), "all were written")
        let nobody = KeyRange.prefix(context.key("x"))
        try context.expect(try await holds(.equal, .version(0), nobody), "nobody counts as zero")
        try context.expect(try await !holds(.equal, .value([]), nobody), "nobody has a value")
    },
    ConformanceCase("a transaction takes one branch, as one revision") { context in
        let before = try await context.put("a", "1")
        let request = TransactionRequest(
            compare: [.value(context.key("a"), .equal, [49])],
            success: [
                context.operation(put: "a", "2"), .range(RangeRequest(.key(context.key("a")))),
                context.operation(put: "b", "2"), .delete(.key(context.key("c"))),
            ],
            failure: [.range(RangeRequest(context.corner))])
        let first = try await context.etcd.transaction(request)
        try context.expect(first.succeeded, "succeeded")
        try context.expect(first.revision, is: before + 1, "the revision")
        guard case .range(let seen) = first.results[1] else {
            throw Discrepancy(description: "the second result is not the range's")
        }
        try context.expect(
            context.texts(seen.keyValues), is: ["a=2"], "sees what was written before")
        let found = try await context.etcd.range(RangeRequest(context.corner)).keyValues
        try context.expect(Set(found.map(\.modRevision)), is: [before + 1], "modified at once")
        let second = try await context.etcd.transaction(request)
        try context.expect(!second.succeeded, "failed")
        try context.expect(second.revision, is: before + 1, "nothing written")
    },
    ConformanceCase("transactions nest, and compare before anything is written") { context in
        let inner = TransactionRequest(
            compare: [.version(context.key("a"), .equal, 0)],
            success: [context.operation(put: "b", "inner")],
            failure: [context.operation(put: "c", "wrong")])
        let before = try await context.revision()
        let response = try await context.etcd.transaction(
            TransactionRequest(success: [context.operation(put: "a", "outer"), .transaction(inner)])
        )
        try context.expect(try await context.texts(), is: ["a=outer", "b=inner"], "both wrote")
        try context.expect(response.revision, is: before + 1, "one revision")
        guard case .transaction(let nested)? = response.results.last else {
            throw Discrepancy(description: "the last result is not the nested transaction's")
        }
        try context.expect(nested.succeeded && nested.results.count == 1, "the inner success")
    },
    ConformanceCase("no key may be written twice, however deep") { context in
        func put(_ name: String) -> TransactionRequest.Operation {
            context.operation(put: name, "x")
        }
        let wrong: [[TransactionRequest.Operation]] = [
            [put("a"), put("a")],
            [put("a"), .delete(.prefix(context.key("")))],
            [put("a"), .transaction(TransactionRequest(success: [put("a")]))],
            [
                .delete(.key(context.key("a"))),
                .transaction(TransactionRequest(success: [], failure: [put("a")])),
            ],
            [
                .transaction(TransactionRequest(success: [put("a")])),
                .transaction(TransactionRequest(success: [put("a")])),
            ],
        ]
        for operations in wrong {
            try await context.expect(.duplicateKey) {
                _ = try await context.etcd.transaction(TransactionRequest(success: operations))
            }
        }
        // These are allowed: only one of two branches runs, and deleting a key twice is harmless.
        let fine: [[TransactionRequest.Operation]] = [
            [.transaction(TransactionRequest(success: [put("a")], failure: [put("a")]))],
            [.delete(context.corner), .delete(context.corner)],
        ]
        for operations in fine {
            _ = try await context.etcd.transaction(TransactionRequest(success: operations))
        }
    },
    ConformanceCase("a transaction has at most 128 operations") { context in
        func request(_ count: Int) -> TransactionRequest {
            TransactionRequest(
                success: (0..<count).map { context.operation(put: "k\($0)", "x") })
        }
        _ = try await context.etcd.transaction(request(128))
        try await context.expect(.tooManyOperations) {
            _ = try await context.etcd.transaction(request(129))
        }
        try await context.expect(.tooManyOperations) {
            _ = try await context.etcd.transaction(
                TransactionRequest(success: request(65).success + [.transaction(request(65))]))
        }
        try context.expect(try await context.texts().count, is: 128, "nothing of the refused")
    },
    ConformanceCase("a transaction that fails leaves no trace") { context in
        let before = try await context.revision()
        try await context.expect(.leaseNotFound) {
            _ = try await context.etcd.transaction(
                TransactionRequest(success: [
                    context.operation(put: "a", "1"),
                    .put(context.key("b"), BytesPayload([]), lease: 0x7fff_1234),
                ]))
        }
        var future = RangeRequest(context.corner)
        future.revision = before + 1_000_000
        let wanted = future
        try await context.expect(.futureRevision) {
            _ = try await context.etcd.transaction(
                TransactionRequest(success: [context.operation(put: "a", "1"), .range(wanted)]))
        }
        try context.expect(try await context.revision(), is: before, "the revision")
        try context.expect(try await context.texts(), is: [], "the keys")
    },
]
