package import AddOnSupport

extension AddOn {
    /// The add-on that runs Fluentd on each node, and an Elasticsearch server to which Fluentd sends the logs.
    package static let logging = AddOn(
        "logging",
        url:
            "https://raw.githubusercontent.com/fluent/fluentd-kubernetes-daemonset/master/fluentd-daemonset-elasticsearch.yaml",
        programs: [
            "elasticsearch": { container in
                try Elasticsearch.refuseSecurity(in: container.process)
                let server = Elasticsearch(container.simulation)
                try await container.serve(on: 9200) { request, _ in server.answer(request) }
            },
            "fluentd": { try await Fluentd(container: $0).run() },
        ],
        manifest: Embedded.logging)
}
