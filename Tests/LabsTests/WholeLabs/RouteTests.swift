import LabTestSupport
import Phrases
import Authoring
import Foundation
import Labs
import Session
import TestSupport
import Testing
import Transcript

/// A solution of a lab that differs from the lab's transcript.
private struct Route: Sendable, CustomTestStringConvertible {
    let lab: String
    let lines: [String]
    /// Whether the lines also solve the lab's exercise. If not, the exercise's solution is typed after them.
    var doesExercise = false
    var testDescription: String { lab }

    func commands(in lab: Lab) -> [ConsoleCommand] {
        let own = lines.map { ConsoleCommand(input: [$0]) }
        return doesExercise ? own : own + lab.steps.flatMap(\.solution)
    }

    static let all = [environment, inPod, ambassador, etcdctl, locking, registry, split]

    private static let ambassador = Route(
        lab: "07-ambassador",
        lines: [
            "kubectl create clusterrolebinding permissive-binding "
                + "--group=system:serviceaccounts --clusterrole=cluster-admin",
            "kubectl apply -f curl-am.yaml", "kubectl wait --for=condition=Ready po/curl-am",
            "kubectl exec curl-am -c main -- curl -s http://127.0.0.1:8001/",
            "kubectl delete clusterrolebinding permissive-binding",
            "kubectl create rolebinding view --clusterrole=view --serviceaccount=default:default",
            "kubectl exec curl-am -c main -- sh -c "
                + "'curl -s localhost:8001/api/v1/namespaces/default/pods/curl-am' | grep '\"phase\"'",
            "kubectl logs -c ambassador curl-am",
            "curl $(kubectl get po curl-am -o jsonpath={.status.podIP}):8001",
            "(sed 's/curl-am/reader/' curl-am.yaml; "
                + "echo '    command: [sh, -c, \"exec /kubectl proxy -p 9000\"]') > r.yaml",
            "kubectl apply -f r.yaml", "kubectl wait --for=condition=Ready po/reader",
            "kubectl exec reader -c main -- curl -s localhost:9000/version",
        ], doesExercise: true)

    private static let environment = Route(
        lab: "03-downward-env",
        lines: [
            "ls", "kubectl get nodes", "kubectl apply -f dow.yaml",
            "kubectl wait --for=condition=Ready pod/downward", "kubectl gte po",
            "kubectl exec --namespace=default downward -c main -- env",
            "kubectl exec downward -- env | grep POD_",
            "kubectl get -o jsonpath='{.status.podIP}' pod/downward",
            "kubectl get pods downward --namespace=default -o=jsonpath='{.spec.nodeName}'",
            "kubectl exec downward -- printenv POD_IP",
            "kubectl exec downward -- sh -c 'printenv CONTAINER_MEMORY_LIMIT_KIBIBYTES'",
        ])

    private static let account = "/var/run/secrets/kubernetes.io/serviceaccount"
    private static let inPod = Route(
        lab: "06-in-pod-api",
        lines: [
            "kubectl apply -f curl.yaml", "kubectl wait --for=condition=Ready po/curl",
            "kubectl exec curl -- sh -c 'env | grep KUBERNETES_SERVICE'",
            "kubectl exec curl -it -- sh", "curl https://kubernetes/", "ls \(account)/",
            "head -n 1 \(account)/ca.crt",
            "curl https://kubernetes --cacert \(account)/ca.crt", "cd \(account)",
            "export CURL_CA_BUNDLE=$PWD/ca.crt", "curl https://kubernetes",
            "curl https://kubernetes/version",
            "curl -H \"Authorization: Bearer $(cat token)\" https://10.96.0.1 -k", "exit",
            "kubectl create clusterrolebinding permissive-binding "
                + "--group=system:serviceaccounts --clusterrole=cluster-admin",
            "kubectl exec -it curl -- sh", "TOKEN=$(cat \(account)/token)",
            "curl -H \"Authorization: Bearer $TOKEN\" -k "
                + "https://kubernetes/api/v1/namespaces/default/pods",
            "curl -sk -H \"Authorization: Bearer $TOKEN\" "
                + "https://kubernetes/api/v1/namespaces/kube-system/configmaps/kubeadm-config",
            "exit",
        ])

    private static let archive = "etcd-v3.5.2-linux-amd64"
    private static let etcdctl = Route(
        lab: "20-etcdctl",
        lines: [
            "curl -o \(archive).tar.gz --location "
                + "https://github.com/etcd-io/etcd/releases/download/v3.5.2/\(archive).tar.gz",
            "tar -t -z -f \(archive).tar.gz", "tar -xf \(archive).tar.gz -C /tmp",
            "mv /tmp/\(archive)/etcdctl /usr/local/bin/", "etcdctl version",
            "env -i /usr/local/bin/etcdctl get --prefix --keys-only / 2>&1 | grep Error",
            ". ~/.bashrc", "env | sort | grep ETCDCTL",
            "etcdctl endpoint health",
            "etcdctl get --prefix --keys-only / | grep /namespaces/",
            "kubectl create secret generic door --from-literal password=sesame",
            "etcdctl get --prefix /registry/secrets/default/ | grep -ao sesame",
            "etcdctl watch --prefix /registry/pods/default/ > seen.txt &",
            "kubectl run web --image nginx", "sleep 20", "grep -a ^PUT seen.txt",
        ])

    private static let keys = "etcdctl get --prefix --keys-only"
    private static let registry = Route(
        lab: "22-registry",
        lines: [
            "kubectl apply --filename=kubia.yaml",
            "kubectl wait --for=condition=Ready pod/kubia-0 pod/kubia-1 pod/kubia-2",
            "\(keys) /registry/services | grep registry",
            "\(keys) /registry/minions | grep registry",
            "\(keys) /registry/pods/default | grep pods",
            "etcdctl -w fields get /registry/pods/default/kubia-1 | grep -E 'Key|Version|Value' "
                + "| cut -c1-42",
            "kubectl create namespace default2", "kubectl run other -n default2 --image=nginx",
            "kubectl -n default2 wait --for=condition=Ready pod/other",
            "\(keys) /registry/pods/default | grep pods",
            "\(keys) /registry/pods/default/ | grep pods",
            "etcdctl watch /registry/configmaps/default/shop > seen.txt &",
            "kubectl create configmap shop --from-literal=price=10",
            "kubectl label configmap/shop open=yes", "kubectl delete configmap shop",
            "grep -aE '^(PUT|DELETE)' seen.txt",
        ])

    private static let first = "--endpoints=https://192.168.2.211:2379"
    private static let split = Route(
        lab: "23-brain-split",
        lines: [
            "export ALL=https://etcd1:2379,https://etcd2:2379,https://etcd3:2379,"
                + "https://etcd4:2379,https://etcd5:2379",
            "etcdctl member list \(first)",
            "etcdctl move-leader cae265d133a0024e --endpoints $ALL",
            "etcdctl endpoint status --endpoints=$ALL | cut -d, -f1,9",
            "etcdctl put colour blue \(first)",
            "etcdctl get colour --endpoints=https://192.168.2.215:2379",
            "partition etcd3,etcd4,etcd5; etcdctl \(first) put colour red 2>&1 | grep Error",
            "etcdctl put colour green --endpoints=https://192.168.2.214:2379",
            "kubectl get configmaps -o name",
            "sleep 30", "kubectl create configmap shop --from-literal=colour=green", "timeline",
            "etcdctl get --consistency=s colour \(first)",
            "etcdctl get colour \(first) 2>&1 | grep Error",
            "etcdctl get colour --endpoints=https://192.168.2.215:2379", "heal", "sleep 5",
            "etcdctl get --consistency=s colour \(first)",
            "crash etcd5", "crash etcd4", "sleep 3", "etcdctl put colour white \(first)",
            "crash etcd3", "kubectl create configmap late --from-literal=a=b",
            "restart etcd3", "sleep 4", "kubectl create configmap late --from-literal=a=b",
            "etcdctl member remove 779b5f1f42296731 \(first)",
            "crash etcd3", "sleep 3", "etcdctl put colour black \(first) 2>&1 | grep Error",
        ])

    private static let revisions =
        "etcdctl get -w fields /registry/configmaps/default/shop | grep Revision"
    private static let locking = Route(
        lab: "21-optimistic-locking",
        lines: [
            "kubectl create cm shop --from-literal=price=10", "kubectl get -o yaml cm/shop",
            "kubectl replace --filename=bob.yaml", "kubectl get cm/shop -o jsonpath='{.data}'",
            "kubectl -n default replace -f alice.yaml", "kubectl describe cm shop",
            "kubectl get cm shop -o yaml > a.yaml", "cp a.yaml b.yaml",
            "grep resourceVersion a.yaml b.yaml",
            "sed 's/price: \"10\"/price: \"11\"/' b.yaml | kubectl replace -f -",
            "sed 's/stock: \"5\"/stock: \"4\"/' a.yaml | kubectl replace -f -",
            "kubectl get configmaps shop -o jsonpath='{.data.price}'",
            "kubectl get cm shop -o yaml > a.yaml",
            "sed 's/stock: \"5\"/stock: \"4\"/' a.yaml | kubectl replace -f -",
            "kubectl get configmaps shop -o jsonpath='{.data.price}'",
            revisions.replacing("get -w fields", with: "-w fields get"),
        ])
}

@Suite("Other correct routes", .contained)
struct RouteTests {
    @Test(
        "every lab has at least five scripts of correct solutions, and also scripts with mistakes")
    func minimum() throws {
        for lab in RealLab.chosen {
            let text = try String(
                contentsOfFile: CheckCommandTests.routes(of: lab), encoding: .utf8)
            let routes = try #require(LearnerRoute.parse(text))
            // A script is considered correct if it expects no messages other than that a step is done.
            let correct = routes.filter { route in
                route.lines.allSatisfy {
                    !$0.hasPrefix("!! ") && (!$0.hasPrefix("?? ") || $0.hasSuffix(" done"))
                }
            }
            let starts = correct.compactMap(\.lines.first)
            #expect(correct.count >= 5, "\(lab) has \(correct.count) correct routes")
            #expect(routes.count > correct.count, "\(lab) has no route with mistakes")
            #expect(starts.contains("labs"), "\(lab) is not opened in a used session")
            #expect(starts.contains { $0.hasPrefix("lab ") }, "\(lab) is not opened after another")
        }
    }

    @Test(
        "a correct solution that differs from the lab's model solution is accepted",
        arguments: Route.all)
    fileprivate func accepts(_ route: Route) throws {
        let lab = try RealLab.lab(route.lab)
        let console = try RealLab.console(lab)
        var text = ""
        for command in route.commands(in: lab) {
            let prompt = console.prompt(of: "")
            let result = console.run(command)
            text += prompt + command.input.joined(separator: "\n> ") + "\n"
            text += result.output.map { $0 + "\n" }.joined()
        }
        expectPass(of: text, in: lab)
    }
}
