import API
package import Diagnosis
import Scenes

/// A Service port or an Ingress route that the page's web tab can visit.
package struct Site {
    package let label: String
    private let address: String
    private var host = ""

    /// The maximum number of sites that the page lists.
    private static let most = 40

    package static func all(in reader: ClusterReader) -> [Site] {
        let services = reader.items(.service).filter {
            !["", "None"].contains($0.spec.text("clusterIP")) && $0.namespace != "kube-system"
                && $0.name != "kubernetes"
        }
        func label(_ item: Item) -> String {
            (item.namespace == "default" ? "" : item.namespace + "/") + item.title
        }
        let ports = services.flatMap { service in
            service.spec.list("ports").filter { $0.text("protocol") == "TCP" }.compactMap {
                $0["port"].int
            }.map {
                Site(
                    label: "\(label(service)):\($0)",
                    address: "\(service.spec.text("clusterIP")):\($0)")
            }
        }
        guard let controller = services.first(where: { $0.name == "ingress-nginx-controller" })
        else { return Array(ports.prefix(most)) }
        let routes = reader.items(.ingress).flatMap { ingress in
            let hosts = Set(ingress.spec.list("rules").map { $0.text("host") }).sorted()
            return (hosts.isEmpty ? [""] : hosts).map {
                Site(
                    label: "\(label(ingress)) \($0)", address: controller.spec.text("clusterIP"),
                    host: $0)
            }
        }
        return Array((routes + ports).prefix(most))
    }

    /// Returns the command, to be run on the master, that fetches `path` from this site.
    package func command(path: String) -> String {
        let url = "http://" + address + (path.hasPrefix("/") ? "" : "/") + path
        return "curl -sSi -m 5 " + (host.isEmpty ? "" : "-H \(("Host: " + host).asShellWord) ")
            + url.asShellWord
    }
}
