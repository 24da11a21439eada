import Machine
import Phrases
import Simulation

/// The session commands for injecting faults into the network and into an etcd cluster.
enum FaultPrograms {
    /// The programs by name. Each prints what it did, so a lab can expect that output.
    static func programs(_ faults: any EtcdFaults, secondsFromUTC: Int, control: SessionControl)
        -> [String: any Program]
    {
        let words: [any FaultWord] = [
            PartitionWord(), HealWord(), MemberWord.crash, MemberWord.restart,
            TimelineWord(secondsFromUTC: secondsFromUTC),
        ]
        var programs: [String: any Program] = [:]
        for word in words {
            programs[word.name] = FaultProgram(word: word, faults: faults, control: control)
        }
        return programs
    }
}

/// One fault command.
private protocol FaultWord: Sendable {
    var name: String { get }
    var usage: String { get }
    /// Whether the command requires a multi-member etcd.
    var needsMembers: Bool { get }
    /// Runs the command. Returns the text to print, or nil if the arguments are invalid.
    ///
    /// - Throws: If the fault cannot be injected. The message says why.
    func carryOut(_ arguments: [String], _ faults: any EtcdFaults) throws(FaultRefusal) -> Phrase?
    /// Returns a file to write, if the arguments ask for one.
    func picture(_ arguments: [String], _ faults: any EtcdFaults) -> (path: String, text: String)?
}

extension FaultWord {
    var needsMembers: Bool { true }

    func picture(_ arguments: [String], _ faults: any EtcdFaults) -> (path: String, text: String)? {
        nil
    }
}

/// Why a fault command is refused, with a message for the user.
private struct FaultRefusal: Error {
    var text: Phrase
}

/// A fault command as a program on the master.
private struct FaultProgram: Program {
    let word: any FaultWord
    let faults: any EtcdFaults
    let control: SessionControl

    func run(_ process: Process) async -> Int32 {
        let shown: Phrase?
        do throws(FaultRefusal) {
            guard !word.needsMembers || faults.members.count > 1 else {
                throw FaultRefusal(
                    text: Phrase(
                        "this cluster has one etcd member; start with --etcd-members 5",
                        "这个集群只有一个 etcd 成员；请加上 --etcd-members 5 启动"))
            }
            let arguments = Array(process.arguments.dropFirst())
            if let (path, text) = word.picture(arguments, faults) {
                shown = try Self.write(text, to: path, process)
            } else {
                shown = try word.carryOut(arguments, faults)
            }
        } catch {
            try? await process.error.write("\(word.name): \(error.text[control.language])\n")
            return 1
        }
        guard let shown else {
            try? await process.error.write("usage: \(word.usage)\n")
            return 2
        }
        try? await process.output.write(shown[control.language])
        return 0
    }

    private static func write(
        _ text: String, to path: String, _ process: Process
    ) throws(FaultRefusal) -> Phrase {
        do throws(FileError) {
            try process.files.write(process.resolve(path), Array(text.utf8))
        } catch { throw FaultRefusal(text: "\(path): \(error.text)") }
        return Phrase("a picture is in \(path)\n", "图片已保存到 \(path)\n")
    }
}

extension EtcdFaults {
    /// Parses a comma-separated list of machines, such as `etcd1,etcd2`.
    fileprivate func group(_ text: String) throws(FaultRefusal) -> [String] {
        let names = text.split(separator: ",").map(String.init)
        for name in names { _ = try host(name) }
        return names
    }

    fileprivate func host(_ name: String) throws(FaultRefusal) -> String {
        guard hosts.contains(name) else {
            let names = hosts.prefix(12).joined(separator: ", ")
            let more: Phrase =
                hosts.count > 12 ? Phrase(" and more; see: power", " 等；完整列表请输入：power") : ""
            throw FaultRefusal(
                text: Phrase(
                    "there is no machine \(name); there are \(names)",
                    "没有名为 \(name) 的机器；现有的机器：\(names)") + more)
        }
        return name
    }

    fileprivate func member(_ name: String) throws(FaultRefusal) -> String {
        if isStacked {
            throw FaultRefusal(
                text: Phrase(
                    "this cluster's members are pods; switch their machines instead: power off \(name), power on \(name)",
                    "这个集群的 etcd 成员是 Pod；请改为开关它所在的机器：power off \(name)、power on \(name)"))
        }
        guard members.contains(name) else {
            let names = members.joined(separator: ", ")
            throw FaultRefusal(
                text: Phrase(
                    "there is no member \(name); there are \(names)",
                    "没有名为 \(name) 的成员；现有的成员：\(names)"))
        }
        return name
    }
}

/// `partition etcd1,etcd2 etcd3,etcd4`: splits the network into groups. The machines that the command does not name
/// form one more group.
///
/// Groups are separated by spaces, because the shell would read `|` as a pipe.
private struct PartitionWord: FaultWord {
    let name = "partition"
    let usage = "partition MACHINE[,MACHINE...] [GROUP...], or: partition --one-way FROM TO"
    let needsMembers = false

    func carryOut(_ arguments: [String], _ faults: any EtcdFaults) throws(FaultRefusal) -> Phrase? {
        if arguments.first == "--one-way" {
            guard arguments.count == 3, arguments[1] != arguments[2] else { return nil }
            let source = try faults.host(arguments[1])
            let target = try faults.host(arguments[2])
            faults.cut(from: source, to: target)
            return Phrase(
                "traffic from \(source) to \(target) is blocked\n",
                "从 \(source) 发往 \(target) 的流量已被阻断\n")
        }
        var groups: [[String]] = []
        for text in arguments { groups.append(try faults.group(text)) }
        let named = groups.flatMap(\.self)
        guard !named.isEmpty, !groups.contains([]) else { return nil }
        guard Set(named).count == named.count else {
            throw FaultRefusal(text: Phrase("a machine can be in one group only", "一台机器只能属于一组"))
        }
        let rest = faults.rest(beside: named)
        if !rest.isEmpty { groups.append(rest) }
        guard groups.count > 1 else {
            throw FaultRefusal(
                text: Phrase(
                    "a partition needs at least two groups; see: heal", "分区至少需要两组机器；要恢复网络，请输入：heal")
            )
        }
        faults.partition(groups)
        let order = faults.hosts
        groups.sort { order.firstIndex(of: $0[0]) ?? 0 < order.firstIndex(of: $1[0]) ?? 0 }
        let shown = groups.map { $0.joined(separator: " ") }.joined(separator: " | ")
        let bystander: Phrase =
            faults.bystander(of: named).map { Phrase("; \($0) reaches all", "；\($0) 仍能访问所有机器") }
            ?? ""
        return Phrase("the network is partitioned: \(shown)", "网络已分区：\(shown)") + bystander + "\n"
    }
}

/// `heal`: ends every partition.
private struct HealWord: FaultWord {
    let name = "heal"
    let usage = "heal"
    let needsMembers = false

    func carryOut(_ arguments: [String], _ faults: any EtcdFaults) -> Phrase? {
        guard arguments.isEmpty else { return nil }
        faults.heal()
        return Phrase("the network is whole\n", "网络已恢复\n")
    }
}

/// `crash etcd3` and `restart etcd3`.
private struct MemberWord: FaultWord {
    let name: String
    /// Describes the member's state after the command.
    let outcome: Phrase
    let deed: @Sendable (any EtcdFaults, _ member: String) throws(FaultRefusal) -> Void

    var usage: String { "\(name) MEMBER" }

    func carryOut(_ arguments: [String], _ faults: any EtcdFaults) throws(FaultRefusal) -> Phrase? {
        guard arguments.count == 1, let first = arguments.first else { return nil }
        try deed(faults, try faults.member(first))
        return Phrase(first + " ") + outcome + "\n"
    }

    static let crash = MemberWord(name: "crash", outcome: Phrase("is down", "已停止")) {
        faults, member throws(FaultRefusal) in
        guard faults.crash(member) else {
            throw FaultRefusal(text: Phrase("\(member) is down already", "\(member) 本来就已停止"))
        }
    }
    static let restart = MemberWord(name: "restart", outcome: Phrase("has been started", "已启动")) {
        faults, member throws(FaultRefusal) in
        guard faults.restart(member) else {
            throw FaultRefusal(text: Phrase("\(member) runs already", "\(member) 已经在运行"))
        }
    }
}

/// `timeline`: the members side by side over time; `--svg FILE` draws a picture.
private struct TimelineWord: FaultWord {
    let name = "timeline"
    let usage = "timeline [--svg FILE]"
    let secondsFromUTC: Int

    func carryOut(_ arguments: [String], _ faults: any EtcdFaults) -> Phrase? {
        arguments.isEmpty ? Phrase(faults.timeline.text(secondsFromUTC: secondsFromUTC)) : nil
    }

    func picture(_ arguments: [String], _ faults: any EtcdFaults) -> (path: String, text: String)? {
        guard arguments.count == 2, arguments[0] == "--svg", !arguments[1].hasPrefix("-") else {
            return nil
        }
        return (arguments[1], faults.timeline.svg(secondsFromUTC: secondsFromUTC))
    }
}
