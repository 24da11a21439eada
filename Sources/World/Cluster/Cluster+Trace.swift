import APIServer

extension Cluster {
    /// The trace of the last request, as lines; nil if there was no request since the API server
    /// started.
    package var lastRequestTrace: [String]? { apiServer?.traces.last?.lines }

    /// Whether requests are traced; true while no server runs.
    package var tracesRequests: Bool {
        get { apiServer?.traces.isOn ?? true }
        set { apiServer?.traces.isOn = newValue }
    }
}

extension Topology {
    /// Upstream's error message if the lists of admission plugins are invalid; otherwise nil.
    package var admissionProblem: String? {
        AdmissionRegistry.problem(enable: enableAdmissionPlugins, disable: disableAdmissionPlugins)
    }

    /// An error message if the token file is invalid; otherwise nil.
    package var tokenFileProblem: String? {
        do { _ = try TokenFileAuthenticator(tokenFile ?? "") } catch { return error.description }
        return nil
    }
}
