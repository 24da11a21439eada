/// A health check that the kubelet runs on a container periodically.
package struct Probe: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A command that is run in the container; exit code 0 is success.
package struct ExecAction: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// An HTTP request; 200 to 399 is success.
package struct HTTPGetAction: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One header field of a probe.
package struct HTTPHeader: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A check that only opens a TCP connection.
package struct TCPSocketAction: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A gRPC health check.
package struct GRPCAction: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A pause.
package struct SleepAction: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The hooks that run right after a container starts and right before it is stopped.
package struct Lifecycle: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// What a hook does: exactly one field is set.
package struct LifecycleHandler: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
