import Benchmarks
import Foundation

extension CommandBenchmarks {
    /// How the cost of `what-if` grows with the number of Services.
    var whatIf: [Benchmark] {
        @Sendable func time(services count: Int, runs: Int) throws -> Duration {
            try withFolder { folder in
                let file = folder.appendingPathComponent("app.yaml")
                try Data((1...count).map(Self.application).joined().utf8).write(to: file)
                return try Benchmark("", runs: runs, note: "") { try run(["what-if", file.path]) }
                    .measure().median
            }
        }
        let growth = Benchmark("what-if: 50 Services", aim: "10 times") {
            let few = try time(services: 5, runs: 3)
            let many = try time(services: 50, runs: 1)
            return Measurement(
                median: many, note: "\((many / few * 10).rounded() / 10) times as long as 5")
        }
        return [growth]
    }

    /// Returns a Service and its two-pod Deployment. They cause no finding, so `what-if` exits with 0.
    private static func application(_ number: Int) -> String {
        """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web\(number)}
        spec: {selector: {app: web\(number)}, ports: [{port: 80, targetPort: 8080}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web\(number)}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web\(number)}}
          template:
            metadata: {labels: {app: web\(number)}}
            spec:
              containers:
              - name: app
                image: registry.example/web:1
                ports: [{containerPort: 8080}]
                readinessProbe: {httpGet: {path: /, port: 8080}}
                lifecycle: {preStop: {sleep: {seconds: 5}}}

        """
    }
}
