import API
import Client
import Cluster
import ControllerManager
import Encoding
import Phrases
import Simulation

/// Diagnoses controllers that do not do their work: disabled controllers, and a learner's programs.
extension Examiner {
    private static let controllers: [Item.Kind: ControllerName] = [
        .deployment: .deployment, .replicaSet: .replicaset, .statefulSet: .statefulset,
        .replicationController: .replicationcontroller, .daemonSet: .daemonset, .job: .job,
        .cronJob: .cronjob, .service: .endpointslice, .budget: .disruption, .claim: .binder,
        .namespace: .namespace,
    ]

    private func controller(of item: Item) -> ControllerName? {
        item.kind.flatMap { Self.controllers[$0] }
    }

    /// Why the controller of `item` does not run; nil if it runs.
    func stoppedController(of item: Item) -> Conclusion? {
        stopped(.controllerManager)
            ?? controller(of: item).flatMap(switchedOff)
    }

    /// Reports that the controller `name` is disabled; nil if any controller manager starts it.
    func switchedOff(_ name: ControllerName) -> Conclusion? {
        let commands = reader.items(.pod, in: "kube-system").flatMap { $0.spec.list("containers") }
            .map { $0.texts("command") + $0.texts("args") }
            .filter { $0.first?.hasSuffix("kube-controller-manager") == true }
        let lists = commands.map(Self.controllerList)
        guard let list = lists.first,
            lists.allSatisfy({
                (try? ControllerName.selection($0))?.running.contains(name) == false
            })
        else { return nil }
        let flag = "--controllers=" + list.joined(separator: ",")
        return Conclusion(
            Phrase(
                "The \(name.rawValue) controller is switched off: kube-controller-manager runs with \(flag).",
                "\(name.rawValue) 控制器已被关闭：kube-controller-manager 的启动参数是 \(flag)。"),
            see: "grep controllers /etc/kubernetes/manifests/kube-controller-manager.yaml")
    }

    /// Returns the items of every `--controllers` flag in `command`, or the flag's default.
    private static func controllerList(in command: [String]) -> [String] {
        let words = command.flatMap { $0.split(separator: "=", maxSplits: 1) }
        let values = zip(words, words.dropFirst()).filter { $0.0 == "--controllers" }.map(\.1)
        return values.isEmpty ? ["*"] : values.flatMap { $0.split(separator: ",") }.map(String.init)
    }

    /// Explains an unfinished `item` by the result of the last sync of a learner's program.
    ///
    /// Nil unless a program replaces the component that is responsible for `item`.
    func programFault(of item: Item) -> Conclusion? {
        let component = item.kind == .pod ? "scheduler" : controller(of: item)?.rawValue
        guard let component, let name = cluster.actors.title(of: component) else { return nil }
        guard item.namespace != "kube-system" else {
            return Conclusion(
                Phrase(
                    "Your program \(name) has the place of the built-in component, and does not work in kube-system.",
                    "你的程序 \(name) 接替了内置的组件，而它不处理 kube-system。"),
                see: "controller \(component) --builtin")
        }
        let syncs = CausalChain(reader.history).life(of: item.subject).compactMap(\.reconcile)
        guard let report = syncs.last(where: { $0.component == name })?.report as? ProgramReport
        else { return nil }
        let failed = report.writeError.map {
            Phrase("A write of your program \(name) has failed: \($0)", "你的程序 \(name) 的写入失败了：\($0)")
        }
        let idle = Phrase(
            "Your program \(name) is in charge of \(item.title), and has no further write for it.",
            "\(item.title) 由你的程序 \(name) 负责，而它没有再为其写入任何内容。")
        return Conclusion(report.problem ?? failed ?? idle, see: "controller \(component)")
    }
}
