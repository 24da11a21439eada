/// One variable of a container's environment.
package struct EnvVar: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Where a variable's value comes from: exactly one field is set.
package struct EnvVarSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var fileKeyRef: Value? {
        get { value["fileKeyRef"] }
        set { value["fileKeyRef"] = newValue }
    }
}

/// A field of the pod, such as `metadata.name`, `metadata.labels['app']` or `status.podIP`.
package struct ObjectFieldSelector: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A container's request or limit, such as `requests.cpu`, divided by `divisor`.
package struct ResourceFieldSelector: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One key of a ConfigMap.
package struct ConfigMapKeySelector: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One key of a Secret.
package struct SecretKeySelector: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// All keys of a ConfigMap or Secret as variables.
package struct EnvFromSource: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A ConfigMap or Secret that may be missing.
package struct OptionalObjectReference: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
