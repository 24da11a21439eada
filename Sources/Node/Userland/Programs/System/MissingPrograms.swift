import Machine

/// Programs that courses use and Kubarium lacks. Each says so, and what to use instead.
enum MissingPrograms {
    /// By program.
    static let advice: [String: String] = [
        (
            "minikube kind k3d k3s microk8s eksctl gcloud az aws kops terraform",
            "the cluster already runs; try kubectl get nodes, or addons"
        ),
        ("vagrant multipass", "the machines already run; log in with ssh NODE"),
        ("kustomize", "use kubectl kustomize DIRECTORY, and edit kustomization.yaml by hand"),
        ("yq", "use kubectl with -o json, and jq"),
        ("kubectx", "use kubectl config use-context NAME"),
        ("kubens", "use kubectl config set-context --current --namespace NAME"),
        ("k9s", "use watch kubectl get pods"), ("stern", "use kubectl logs -f -l LABEL"),
        ("docker-compose buildah skopeo", "use docker build, push and run"),
        (
            "istioctl linkerd argocd flux velero calicoctl cilium",
            "see what can be installed with: addons"
        ),
        (
            "pip pip3 npm go java mvn make gcc",
            "write a shell script, or use: images add NAME --like nginx"
        ),
        ("snap brew apt-key", "use apt-get install"),

        (
            "gpg add-apt-repository",
            "its packages need no keys or repositories; use apt-get install"
        ),
        ("tmux screen", "open a second terminal with: terminal NAME"),
        ("cfssl", "use openssl"), ("ab hey", "run curl in a loop"),
    ].reduce(into: [:]) { table, entry in
        for name in entry.0.split(separator: " ") { table[String(name)] = entry.1 }
    }

    static let all: [(String, any Program)] = advice.sorted { $0.key < $1.key }.map { name, text in
        (
            name,
            SmallProgram { _ in
                throw AppletFailure("not supported by Kubarium; \(text)", status: 127)
            }
        )
    }
}
