import API
import APIServer

extension Cluster {
    /// The request handler of a running API server; nil if no API server is running.
    package var apiHandler: ComponentTransport.APIHandler? {
        guard let server = apiServer else { return nil }
        return { request in await server.handle(request) }
    }
}
