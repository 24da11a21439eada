import API
import Simulation

extension ResourceStore {
    /// Writes part of an object's status by server-side apply. `manager` owns the fields in `status`, and all other
    /// fields are kept. The API server's controllers use this when they share a status with other writers.
    ///
    /// - Throws: 404.
    func apply(
        status: Value, to name: String, as manager: String
    ) async throws(Status) {
        let writer = ManagedFields.Entry(
            manager, "Apply", resource, subresource: "status", now: timestamp, FieldSet())
        let shape = resource.mergeShape
        _ = try await modify(
            namespace: "", name: name, options: WriteOptions(user: .apiServer)
        ) { (live: Value) async throws(Status) in
            let fields = ManagedFields(live["metadata"]["managedFields"]) ?? ManagedFields()
            var object = live
            object["metadata"]["managedFields"] = nil
            let outcome = try await ServerSideApply(shape: shape).apply(
                ["status": status], to: object, fields, as: writer)
            object = outcome.object
            object["metadata"]["managedFields"] = outcome.fields.value
            return object
        }
    }
}
