/// One container of a pod.
package struct Container: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A port that a container says it listens on.
package struct ContainerPort: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// What a container asks for (`requests`) and may use at most (`limits`).
package struct ResourceRequirements: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Where a container sees a volume of its pod.
package struct VolumeMount: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The user and privileges that a container runs with.
package struct SecurityContext: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var seccompProfile: Value? {
        get { value["seccompProfile"] }
        set { value["seccompProfile"] = newValue }
    }
}

/// Linux capabilities added and dropped.
package struct Capabilities: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The user and groups that a pod's containers run as. A container can override these settings.
package struct PodSecurityContext: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var seccompProfile: Value? {
        get { value["seccompProfile"] }
        set { value["seccompProfile"] = newValue }
    }
    package var sysctls: Value? {
        get { value["sysctls"] }
        set { value["sysctls"] = newValue }
    }
}
