import Kubectl
package import Machine
import Simulation

extension Process {
    /// The namespace that kubectl would use if this process started it without `-n`.
    package var contextNamespace: String {
        var variables: [String: String] = [:]
        for name in ["KUBECONFIG", "HOME"] { variables[name] = environment[name] }
        return TypedWork.apart {
            KubeconfigNames(variables: variables) { try? files.read(resolve($0)) }.namespace
        }
    }
}
