import API
import Client

extension Controller {
    /// Runs the controller as one of the tasks of the process.
    func start(_ informers: Informers, in group: inout TaskGroup<Void>) {
        let standby = informers.queues.add(self)
        group.addTask { await run(unless: standby) }
    }
}

extension EventRecorder {
    /// Writes recorded Events as one of the tasks of the process.
    func start(in group: inout TaskGroup<Void>) { group.addTask { [self] in await run() } }
}

extension WorkQueue where Name == NamespacedName {
    /// Queues the controlling owner of `object` if the owner is of the kind `Owner`.
    func addController<Owner: APIObject>(of object: some APIObject, _: Owner.Type) {
        guard let reference = object.metadata.controller, reference.kind == Owner.kind,
            GroupVersion(apiVersion: reference.apiVersion).group == Owner.resource.group
        else { return }
        add(NamespacedName(namespace: object.metadata.namespace, name: reference.name))
    }
}
