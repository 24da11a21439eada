/// The state of a pod, as last reported by its kubelet. Before the pod is bound, the scheduler reports the state.
package struct PodStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// The condition called `type`; assigning replaces it in place or appends it.
    package subscript(condition type: String) -> PodCondition? {
        get { value["conditions"]?.item(where: "type", is: type).map { PodCondition($0) } }
        set { conditions.replace(newValue, where: { $0.type == type }) }
    }

    /// The status of the container `name`, whether it is an init container or not.
    package func containerStatus(named name: String) -> ContainerStatus? {
        containerStatuses.first { $0.name == name }
            ?? initContainerStatuses.first { $0.name == name }
            ?? ephemeralContainerStatuses.first { $0.name == name }
    }
}

/// One of a pod's (or its host's) addresses.
package struct PodIP: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One condition of a pod: `PodScheduled`, `Initialized`, `Ready`, ...
package struct PodCondition: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// A condition with its type and status.
    package init(type: String, isTrue: Bool) {
        self.init(["type": .string(type), "status": isTrue ? "True" : "False"])
    }

    package var isTrue: Bool { status == "True" }
}

/// The status of one container.
package struct ContainerStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The state of a container. Exactly one of `waiting`, `running` and `terminated` is set.
package struct ContainerState: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The state of a container that is waiting to start: `ContainerCreating`, `CrashLoopBackOff`, ...
package struct ContainerStateWaiting: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The state of a running container, with its start time.
package struct ContainerStateRunning: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The state of a terminated container: how and when it ended.
package struct ContainerStateTerminated: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
