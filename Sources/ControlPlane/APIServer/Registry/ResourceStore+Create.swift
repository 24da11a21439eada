import API
import Kinds
import Simulation

extension ResourceStore {
    /// Stores a new object.
    ///
    /// `object` is decoded and in the served version. The steps are: defaulting, setting the name and uid, mutating
    /// admission, the kind's preparation, validation, validating admission, and storage.
    ///
    /// - Throws: 409 AlreadyExists, 422 Invalid, or an admission plugin's rejection.
    func create(
        _ object: Value, namespace: String, options: WriteOptions
    ) async throws(Status) -> WriteResult {
        let sent = object
        var object = try placed(object, namespace: namespace)
        strategy.setDefaults(&object)
        DuplicateOwners.remove(from: &object, warning: options.warnings)
        createdFields.value.record(&object, options: options, resource: resource, now: timestamp)
        var request = AdmissionRequest(
            operation: .create, resource: resource, namespace: namespace,
            name: object["metadata"]["name"].string ?? "", object: object, options: options,
            now: simulation.now)
        try await admission.mutate(&request)
        if let admitted = request.object, !admitted.isIdentical(to: object) {
            object = admitted
            strategy.setDefaults(&object)
            DuplicateOwners.remove(
                from: &object, when: DuplicateOwners.afterAdmission, warning: options.warnings)
        }
        giveSystemFields(&object)
        var context = context(options)
        context.sent = sent
        if resource.hasStatus, strategy.hasStatus { object["status"] = nil }
        if !strategy.generationMembers.isEmpty { object["metadata"]["generation"] = 1 }
        strategy.prepareForCreate(&object, context)
        var meta = MetadataRules.problems(
            object, strategy: strategy, isNamespaced: resource.isNamespaced)
        meta += strategy.validate(object, context)
        try throwIfInvalid(meta, object, options.trace)
        options.warnings?.add(strategy.warnings(for: object, old: nil, context))
        object = arranged(object, like: lastCreated.value).sharing(lastCreated.value)
        lastCreated.value = object

        request.object = object
        request.name = object["metadata"]["name"].string ?? ""
        try await admission.validate(&request)
        let key = resource.key(namespace: namespace, name: request.name)
        if options.isDryRun {
            if let present = try await read(key) {
                throw alreadyExists(request.name, present.object)
            }
            return WriteResult(
                object: try await conversion.written(object).served, isCreated: true)
        }
        guard let created = try await insert(object, key: key) else {
            throw alreadyExists(request.name, try await read(key)?.object)
        }
        note(created, old: nil, key: key, by: options.user, options.trace)
        return WriteResult(object: created, isCreated: true)
    }

    private func alreadyExists(_ name: String, _ present: Value?) -> Status {
        var status = Status.alreadyExists(resource.groupResource, name)
        if present["metadata"]["deletionTimestamp"].string != nil {
            status.message = "object is being deleted: " + status.message
        }
        return status
    }

    /// Checks that the object can be created here, and that the client has not set a resourceVersion.
    private func placed(_ object: Value, namespace: String) throws(Status) -> Value {
        var object = object
        let metadata = object["metadata"]
        if resource.custom?.isTerminating == true {
            throw .forbidden(
                resource.groupResource, metadata["name"].string ?? "",
                "create not allowed while custom resource definition is terminating")
        }
        if metadata["resourceVersion"].string ?? "" != "" {
            throw Status(
                code: 500, reason: nil,
                message: "resourceVersion should not be set on objects to be created")
        }
        if resource.isNamespaced {
            try MetadataRules.requireNamespace(metadata["namespace"].string ?? "", is: namespace)
            object["metadata"]["namespace"] = .string(namespace)
        } else if metadata["namespace"] != nil {
            object["metadata"]["namespace"] = nil
        }
        return object
    }

    /// Sets the metadata fields that the server controls in a new object.
    ///
    /// Upstream: kubernetes apiserver/pkg/registry/rest/meta.go FillObjectMetaSystemFields.
    private func giveSystemFields(_ object: inout Value) {
        var metadata = object["metadata"] ?? .object(Object())
        if metadata["name"].string ?? "" == "", let base = metadata["generateName"].string,
            !base.isEmpty
        {
            // A name may have 63 characters, and the random suffix uses five of them.
            metadata["name"] = .string(String(base.prefix(58)) + random.nameSuffix())
        }
        metadata["creationTimestamp"] = .string(timestamp)
        metadata["uid"] = .string(random.uuid())
        metadata["deletionTimestamp"] = nil
        metadata["deletionGracePeriodSeconds"] = nil
        metadata["selfLink"] = nil
        object["metadata"] = metadata
    }

    /// - Throws: 422 with all `problems` at once.
    func throwIfInvalid(
        _ problems: [FieldError], _ object: Value, _ trace: RequestTrace? = nil
    ) throws(Status) {
        trace?.record(
            "validation", problems.isEmpty ? "nothing is wrong" : "\(problems.count) wrong",
            details: problems.map(\.description))
        guard !problems.isEmpty else { return }
        throw .invalid(
            resource.groupVersionKind, object["metadata"]["name"].string ?? "", problems)
    }
}
