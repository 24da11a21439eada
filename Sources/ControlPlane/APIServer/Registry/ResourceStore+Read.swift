import API
import Encoding
import Etcd
import Simulation

extension ResourceStore {
    /// One object by name.
    ///
    /// Without a resourceVersion, the object is read from etcd. With "0", the cache may answer.
    /// With any other version, the cache answers once it has reached that version.
    ///
    /// - Throws: 404; 504 for a future resourceVersion.
    func get(
        namespace: String, name: String, resourceVersion: String = ""
    ) async throws(Status) -> Value {
        let key = resource.key(namespace: namespace, name: name)
        if resourceVersion.isEmpty {
            guard let found = try await read(key) else { throw notFound(name) }
            return found.object
        }
        try await feed.wait(for: try ListVersion.parseAlone(resourceVersion))
        guard let entry = cache.entry(for: key) else { throw notFound(name) }
        return try await conversion.served(entry.object)
    }

    /// The objects that `options` select, as of one revision.
    func list(namespace: String, options: ListOptions) async throws(Status) -> ListResult {
        let selection = selection(namespace: namespace, options: options)
        var options = options
        // With resourceVersion 0, the cache answers and `limit` is ignored.
        if options.resourceVersion == "0" { options.limit = 0 }
        if let token = options.continueToken {
            return try await page(selection, options: options, token: token, namespace: namespace)
        }
        let version = try ListVersion.parse(options.resourceVersion)
        // If the request sets `limit` but not `resourceVersionMatch`, the version must match exactly.
        if options.match == .exact || options.match == nil && options.limit > 0 && version > 0 {
            return try await exact(selection, options: options, at: version)
        }
        if options.resourceVersion.isEmpty {
            guard try await feed.becomesFresh() else {
                return try await listFromStore(selection, limit: options.limit)
            }
        } else {
            try await feed.wait(for: version)
        }
        let revision = feed.revision
        // A page gets a continue token if any key follows it, even a key that the selector does not match.
        let entries =
            options.limit == 0
            ? cache.entries(for: selection) : cache.entries(prefix: selection.keyPrefix)
        return try await cut(
            entries, selection, limit: options.limit, revision: revision, continueRevision: revision
        )
    }

    /// Lists the newest objects directly from etcd. Used when the caches do not catch up in time.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/cacher/delegator.go `GetList`.
    private func listFromStore(
        _ selection: ListSelection, limit: Int
    ) async throws(Status) -> ListResult {
        let response: RangeResponse
        let start = simulation.now
        defer { metrics.askedStorage("list", resource.groupResource, since: start) }
        do {
            response = try await store.range(RangeRequest(.prefix(Key(selection.keyPrefix))))
        } catch { throw Status(error) }
        var entries: [CachedObjects.Entry] = []
        for found in response.keyValues {
            guard let value = feed.encryption.value(of: found, resource) else {
                throw listFailure(at: found)
            }
            entries.append(
                CachedObjects.Entry(
                    key: found.key.description,
                    object: StoredObject.served(value, revision: found.modRevision),
                    revision: found.modRevision))
        }
        return try await cut(
            entries[...], selection, limit: limit, revision: response.revision,
            continueRevision: response.revision)
    }

    /// A list fails as a whole if one of its objects cannot be read.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/etcd3/store.go `GetList`.
    private func listFailure(at record: KeyValue) -> Status {
        Status(
            code: 500, reason: .internalError,
            message: "Internal error occurred: unable to transform key "
                + "\(GoText.quoted(record.key.description)): "
                + feed.encryption.problem(with: record, resource))
    }

    func selection(namespace: String, options: ListOptions) -> ListSelection {
        var selection = ListSelection(
            keyPrefix: resource.keyPrefix(namespace: namespace), labels: options.labels,
            fields: options.fields)
        selection.namespace = resource.isNamespaced ? namespace : ""
        if !resource.isNamespaced || !namespace.isEmpty {
            selection.onlyKey = options.fields.exactValue(of: "metadata.name").map {
                resource.key(namespace: namespace, name: $0)
            }
        }
        return selection
    }

    private func exact(
        _ selection: ListSelection, options: ListOptions, at version: Int64
    ) async throws(Status) -> ListResult {
        try await feed.wait(for: version)
        guard let entries = entries(selection, at: version) else {
            throw .listTooOld
        }
        return try await cut(
            entries, selection, limit: options.limit, revision: version,
            continueRevision: version)
    }

    /// The entries as they were at `revision`; nil if that revision is no longer available.
    private func entries(
        _ selection: ListSelection, from start: String? = nil, at revision: Int64
    ) -> ArraySlice<CachedObjects.Entry>? {
        guard revision >= feed.oldestListed else { return nil }
        return cache.entries(prefix: selection.keyPrefix, from: start, atRevision: revision)
    }

    /// The next page of a list that began at the token's revision.
    private func page(
        _ selection: ListSelection, options: ListOptions, token: ContinueToken, namespace: String
    ) async throws(Status) -> ListResult {
        let start = selection.keyPrefix + token.start
        if token.revision < 0 {
            // The server sent this token in a 410 error, so continue the list at the current revision.
            try await feed.waitUntilFresh()
            return try await cut(
                cache.entries(prefix: selection.keyPrefix, from: start), selection,
                limit: options.limit, revision: feed.revision, continueRevision: feed.revision)
        }
        try await feed.wait(for: token.revision)
        guard let rest = entries(selection, from: start, at: token.revision) else {
            var expired = Status.expired(ContinueToken.expiredText)
            expired.continueToken = ContinueToken(revision: -1, start: token.start).encoded
            throw expired
        }
        return try await cut(
            rest, selection, limit: options.limit, revision: token.revision,
            continueRevision: token.revision)
    }

    /// Returns the first `limit` selected entries, and a continue token for the rest.
    private func cut(
        _ entries: ArraySlice<CachedObjects.Entry>, _ selection: ListSelection, limit: Int,
        revision: Int64, continueRevision: Int64
    ) async throws(Status) -> ListResult {
        if let record = cache.firstUnreadable(in: selection) { throw listFailure(at: record) }
        let entries = try await converted(selection.candidates(in: entries))
        var left = 0
        defer { simulation.examined += entries.count - left }
        var items: [Value] = []
        if limit == 0 { items.reserveCapacity(entries.count) }
        for (offset, entry) in entries.enumerated() where selection.matches(entry.object) {
            items.append(conversion.toServed(entry.object))
            guard limit > 0, items.count == limit else { continue }
            left = entries.count - offset - 1
            guard left > 0 else { break }
            let next = String(entry.key.dropFirst(selection.keyPrefix.count)) + "\0"
            return ListResult(
                items: items, revision: revision,
                continueToken: ContinueToken(revision: continueRevision, start: next),
                // With a selector, the number of remaining matches is unknown.
                remaining: selection.selectsAll ? left : nil)
        }
        return ListResult(items: items, revision: revision)
    }

    /// The entries with their objects converted in a single webhook call, so that a selector can
    /// use the fields of the served version.
    private func converted(
        _ entries: ArraySlice<CachedObjects.Entry>
    ) async throws(Status) -> ArraySlice<CachedObjects.Entry> {
        guard conversion.needsWebhook, !entries.isEmpty else { return entries }
        let objects = try await conversion.bring(entries.map(\.object))
        return zip(entries, objects).map { entry, object in
            CachedObjects.Entry(key: entry.key, object: object, revision: entry.revision)
        }[...]
    }

    /// The objects in the cache that `options` select now.
    func cached(namespace: String, options: ListOptions) -> [Value] {
        let selection = selection(namespace: namespace, options: options)
        return selection.candidates(in: cache.entries(for: selection)).map(\.object)
            .filter(selection.matches)
    }

    /// Opens a watch on the objects that `options` select.
    ///
    /// - Throws: 410 for a resourceVersion that is no longer available.
    func watch(
        namespace: String, options: ListOptions,
        transform: (@Sendable (Value) -> Value)? = nil
    ) async throws(Status) -> WatchStream {
        let selection = selection(namespace: namespace, options: options)
        let version = try ListVersion.parseAlone(options.resourceVersion)
        let transform = convertingTransform(transform)
        let convert = conversion.needsWebhook ? webhookConversion : nil
        if options.sendInitialEvents != true {
            let start = options.resourceVersion.isEmpty || version == 0 ? feed.revision : version
            return try cache.watch(
                selection, after: start, wantsBookmarks: options.allowWatchBookmarks,
                client: options.client, transform: transform, convert: convert)
        }
        if options.resourceVersion != "0" { try await feed.waitUntilFresh() }
        if version > 0 { try await feed.wait(for: version) }
        if let record = cache.firstUnreadable(in: selection) { throw listFailure(at: record) }
        let end =
            options.allowWatchBookmarks
            ? feed.bookmark(for: resource, isInitialEnd: true) : nil
        return try cache.watch(
            selection, after: nil, wantsBookmarks: options.allowWatchBookmarks, initialEnd: end,
            client: options.client, transform: transform, convert: convert)
    }

    private var webhookConversion: ConvertedChanges.Conversion {
        { [conversion] (objects) async throws(Status) in try await conversion.bring(objects) }
    }

    private func convertingTransform(
        _ transform: (@Sendable (Value) -> Value)?
    ) -> (@Sendable (Value) -> Value)? {
        guard !conversion.isIdentity else { return transform }
        let conversion = conversion
        return { value in
            let served = conversion.toServed(value)
            return transform?(served) ?? served
        }
    }
}

/// The result of a list request.
struct ListResult: Sendable {
    var items: [Value]
    var revision: Int64
    var continueToken: ContinueToken?
    var remaining: Int?
}

/// Parses the resourceVersion of a list or a watch request.
enum ListVersion {
    /// - Throws: 400 if the text is not a number.
    static func parse(_ text: String) throws(Status) -> Int64 {
        if text.isEmpty { return 0 }
        guard let version = number(text) else {
            throw .badRequest("invalid resource version: \(problem(text))")
        }
        return version
    }

    /// - Throws: 500 if the text is not a number. All requests except lists use 500 for this error.
    static func parseAlone(_ text: String) throws(Status) -> Int64 {
        if text.isEmpty { return 0 }
        guard let version = number(text) else { throw .plainInternal(problem(text)) }
        return version
    }

    private static func number(_ text: String) -> Int64? {
        UInt64(text).map { Int64(clamping: $0) }
    }

    private static func problem(_ text: String) -> String {
        let quoted = GoText.quoted(text)
        return "resourceVersion: Invalid value: \(quoted): "
            + "strconv.ParseUint: parsing \(quoted): invalid syntax"
    }
}
