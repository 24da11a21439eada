import Cluster
import Diagnosis
import Etcd
import Phrases
import Simulation

/// The film of the scene `raft`, from the `RaftRecord`.
extension RaftMap {
    /// Either one fault, or a group of messages that have the same purpose and the same sender or receiver.
    private struct Round {
        let first: RaftRecord.Entry
        var last: RaftRecord.Entry
        var messages: [RaftRecord.Message] = []
    }

    private static let roundsMax = 24

    /// The ID of the last command that caused a fault, a handover, or a log entry that the picture shows.
    var lastCause: Int? {
        var sent: Set<LogLine> = []
        let begins = group.record.entries.filter { entry in
            guard case .message(let message) = entry.event else { return true }
            return message.purpose == .handOver
                || shownLines(of: message).count { sent.insert($0).inserted } > 0
        }
        guard let mark = begins.last?.historyMark else { return nil }
        return maker.reader.history.entries.last { $0.id < mark && $0.action.subject == nil }?.id
    }

    func film() -> Film? {
        let entries = group.record.entries
        let calls = calls
        let present = group.presentState
        guard let command = calls.last?.command ?? lastCause else { return nil }
        // If there is only one call, show its request before the log entry, and its answer after that entry.
        var unsent = calls.count == 1 ? calls[0] : nil
        var unanswered = EtcdCall?.none
        var hops = [Hop]()
        var latest = entries.last { $0.historyMark <= command }
        let start = latest?.number ?? 0
        let told = telling(rounds(of: entries.filter { $0.number > start }))
        for round in told.prefix(Self.roundsMax) {
            let message = round.messages.first
            if let call = unsent, let latest, case .entries? = message?.purpose,
                message.map(carriesOwnKey) == true
            {
                hops.append(request(call, latest.state, at: latest.number))
                unanswered = call
                unsent = nil
            }
            // Rounds overlap, but the picture never goes back in time.
            let entry = latest.flatMap { $0.number > round.last.number ? $0 : nil } ?? round.last
            hops += resignations(from: latest?.state, to: entry.state, at: entry.number)
            latest = entry
            hops.append(hop(of: round, entry))
        }
        hops += resignations(from: latest?.state, to: present, at: nil)
        for call in calls.suffix(3) {
            if unanswered == nil { hops.append(request(call, present, at: nil)) }
            hops.append(answer(call, present))
        }
        return Film("raft \(command)", maker.typed(command), hops)
    }

    /// Whether `message` carries a key that a user has written by hand.
    private func carriesOwnKey(_ message: RaftRecord.Message) -> Bool {
        shownLines(of: message).contains { $0.key?.hasPrefix("/registry/") == false }
    }

    /// Returns a hop for each member that is a leader in `old` and a follower in `new`.
    private func resignations(
        from old: RaftRecord.State?, to new: RaftRecord.State, at number: Int?
    ) -> [Hop] {
        sides.voters.compactMap { name in
            guard let before = old?.members[name]?.standing, before.role == .leader,
                let after = new.members[name]?.standing, after.role != .leader
            else { return nil }
            let caption =
                hasQuorum(name, in: new)
                ? Phrase(
                    "\(name) learns of a newer term, and steps down.", "\(name) 得知有了更新的任期，于是卸任。")
                : Phrase(
                    "\(name) hears from no majority, and steps down as the leader.",
                    "\(name) 联系不上多数成员，于是不再担任领导者。")
            return Hop(
                key: "resignation \(name) \(before.term)", caption: caption,
                shapes: shapes(of: new, at: number), lit: ["etcd/\(name)"])
        }
    }

    /// Returns the displayed log entries that `message` carries or confirms.
    private func shownLines(of message: RaftRecord.Message) -> [LogLine] {
        switch message.purpose {
        case .entries(let lines): lines.filter(logs.shown.contains)
        case .accepted(let index):
            logs.shown.filter { $0.index == index && $0.term <= message.term && !$0.isRoutine }
                .suffix(1)
        default: []
        }
    }

    private func rounds(of entries: [RaftRecord.Entry]) -> [Round] {
        var rounds: [Round] = []
        // The index of each topic's round since the last fault.
        var open: [String: Int] = [:]
        for entry in entries {
            guard case .message(let message) = entry.event else {
                open = [:]
                rounds.append(Round(first: entry, last: entry))
                continue
            }
            let line = shownLines(of: message).last
            let topic: String? =
                switch message.purpose {
                case .entries where message.overwritten.contains(where: logs.shown.contains):
                    "overwrite \(message.sender)"
                case .entries: line.map { "entry \($0.index) \(message.sender)" }
                case .accepted: line.map { "accepted \($0.index) \(message.receiver)" }
                case .vote: "\(message.purpose) \(message.receiver)"
                case .voteRequest(isPreVote: false): "election"
                default: "\(message.purpose) \(message.sender)"
                }
            guard let topic = topic.map({ "\($0) \(message.term)" }) else { continue }
            let index = open[topic] ?? rounds.count
            if index == rounds.count { rounds.append(Round(first: entry, last: entry)) }
            open[topic] = index
            if rounds[index].messages.contains(where: {
                ($0.sender, $0.receiver) == (message.sender, message.receiver)
            }) {
                continue
            }
            rounds[index].messages.append(message)
            rounds[index].last = entry
        }
        return rounds
    }

    /// Selects the rounds that get a hop. These include an election's candidates and winner, the first election attempt
    /// on a side without a quorum, and the heartbeats of a leader that has become reachable again.
    private func telling(_ rounds: [Round]) -> [Round] {
        var elections: Set<UInt64> = []
        // The members on a side that has already failed to elect a leader since the last fault.
        var hopeless: Set<String> = []
        return rounds.filter { round in
            guard let first = round.messages.first else {
                hopeless = []
                return true
            }
            let arrived = round.messages.filter(\.hasArrived)
            switch first.purpose {
            case .voteRequest(isPreVote: true):
                guard !hasQuorum(first.sender, in: round.last.state),
                    hopeless.insert(first.sender).inserted
                else { return false }
                hopeless.formUnion(arrived.map(\.receiver))
                return true
            case .voteRequest:
                elections.insert(first.term)
                return true
            case .vote(let isPreVote): return !isPreVote && arrived.count + 1 >= sides.quorum
            case .heartbeat:
                return arrived.count == round.messages.count && !elections.contains(first.term)
            default: return true
            }
        }
    }

    private func hop(of round: Round, _ entry: RaftRecord.Entry) -> Hop {
        let key = "raft \(round.first.number)"
        let state = entry.state
        guard let first = round.messages.first else {
            return Hop(
                key: key, caption: caption(of: round.first.event, state),
                shapes: shapes(of: state, at: entry.number))
        }
        let seating = Seating(sides.voters, state)
        let (label, tone, caption) = words(for: round, state)
        let labelled = round.messages.firstIndex(where: \.hasArrived) ?? 0
        let flights = round.messages.enumerated().map { index, message in
            Flight(
                [
                    seating.way(
                        from: message.sender, to: message.receiver, arrives: message.hasArrived)
                ],
                index == labelled ? label : "", state: tone,
                head: message.hasArrived ? .arrow : .cross
            ).marked(at: nil)
        }
        return Hop(
            key: key, caption: caption,
            shapes: shapes(
                of: state, at: entry.number,
                expired: first.purpose == .voteRequest(isPreVote: true) ? first.sender : nil),
            flights: flights,
            lit: Set(round.messages.map { "etcd/\($0.sender)" }).sorted()
                + round.messages.flatMap { message in
                    message.overwritten.filter(logs.shown.contains).map {
                        "lost \(message.receiver) \($0.index)"
                    }
                },
            details: round.messages.map {
                "\($0.sender) -> \($0.receiver), term \($0.term): "
                    + ($0.hasArrived ? "arrived" : "lost")
            })
    }

    private func caption(of fault: RaftRecord.Event, _ state: RaftRecord.State) -> Phrase {
        switch fault {
        case .crash(let name): return Phrase("\(name) has crashed.", "\(name) 已崩溃。")
        case .start(let name):
            return Phrase(
                "\(name) starts again, with the log on its disk.", "\(name) 带着磁盘上的日志重新启动。")
        case .networkChange, .message:
            let groups = sides.at(state).sides.map { $0.joined(separator: ", ") }
            guard groups.count > 1 else { return Phrase("The network is whole again.", "网络已恢复。") }
            let text = groups.joined(separator: " | ")
            return Phrase("The network is cut: \(text).", "网络被切断：\(text)。")
        }
    }

    private func caption(for candidates: [String], inTerm term: UInt64) -> Phrase {
        let entries = group.record.entries
        let names = candidates.joined(separator: ", ")
        guard candidates.count > 1 else {
            let isAsked = entries.contains {
                guard case .message(let message) = $0.event else { return false }
                return message.purpose == .handOver && message.term + 1 == term
            }
            return
                (isAsked
                ? Phrase(names, names + " ")
                : Phrase("\(names) hears no leader, so it", "\(names) 收不到领导者的消息，于是"))
                + Phrase(
                    " becomes a candidate for term \(term), and asks for votes.",
                    "成为任期 \(term) 的候选者，并请求投票。")
        }
        let standings = entries.flatMap { $0.state.members.values.map(\.standing) }
        let hasFailed =
            standings.contains { $0.term > term }
            && !standings.contains { $0.term == term && $0.role == .leader }
        return Phrase(
            "\(names) are candidates for term \(term) at once", "\(names) 同时成为任期 \(term) 的候选者")
            + (hasFailed
                ? Phrase(". The votes split, so none wins.", "。选票分散，无人当选。")
                : Phrase(", and ask for votes.", "，并请求投票。"))
    }

    private func words(for round: Round, _ state: RaftRecord.State) -> (
        label: Phrase, state: Shape.State, caption: Phrase
    ) {
        let messages = round.messages
        let first = messages[0]
        let count = sides.voters.count
        let sender = first.sender
        let receiver = first.receiver
        let term = first.term
        let lost = messages.count { !$0.hasArrived }
        let losses =
            lost == 0
            ? ""
            : Phrase(
                " Messages lost: \(lost) of \(messages.count).",
                "\(messages.count) 条消息中有 \(lost) 条丢失。")
        let entry = shownLines(of: first).last.map(Self.label) ?? ""
        let agreeing = messages.count(where: \.hasArrived) + 1
        let verdict =
            agreeing >= sides.quorum
            ? Phrase("\(agreeing) of \(count) are a majority.", "\(count) 个中有 \(agreeing) 个，构成多数。")
            : Phrase(
                "\(agreeing) of \(count) are no majority.", "\(count) 个中只有 \(agreeing) 个，不构成多数。")
        switch first.purpose {
        case .heartbeat:
            return (
                Phrase("heartbeat", "心跳"), .good,
                Phrase(
                    "\(sender), the leader of term \(term), sends heartbeats.",
                    "任期 \(term) 的领导者 \(sender) 发送心跳。")
            )
        case .voteRequest(isPreVote: true):
            return (
                Phrase("would you vote?", "会投我吗？"), .busy,
                Phrase(
                    "\(sender) becomes a candidate, but reaches no majority, so it cannot win.",
                    "\(sender) 成为候选者，但联系不上多数成员，所以无法当选。")
            )
        case .voteRequest:
            let candidates = Set(messages.map(\.sender)).sorted()
            return (Phrase("vote for me", "请投我"), .busy, caption(for: candidates, inTerm: term))
        case .vote:
            return (
                Phrase("vote", "投票"), .good,
                Phrase(
                    "\(receiver) gets \(agreeing) of \(count) votes, a majority, and is the new leader.",
                    "\(receiver) 得到 \(count) 票中的 \(agreeing) 票，超过半数，成为新的领导者。")
            )
        case .entries:
            guard let old = first.overwritten.last(where: logs.shown.contains).map(Self.label)
            else {
                return (
                    entry, .plain,
                    Phrase(
                        "The leader {0} sends the entry {1}.", "leader {0} 发送条目 {1}。",
                        Phrase(sender), entry) + losses
                )
            }
            return (
                Phrase("my log", "我的日志"), .plain,
                Phrase(
                    "The log of the leader {0} overwrites {1}, which was never committed.",
                    "leader {0} 的日志覆盖了从未提交的 {1}。", Phrase(sender), old)
            )
        case .accepted(let index):
            let earlier = group.record.entries.last { $0.number < round.first.number }?.state
            if index <= earlier?.members[receiver]?.standing.commitIndex ?? 0 {
                let names = messages.map(\.sender).sorted()
                return (
                    Phrase("caught up", "已追上"), .plain,
                    Phrase(
                        names.count == 1
                            ? "{0} catches up: {1} was committed before."
                            : "{0} catch up: {1} was committed before.",
                        "{0} 追上了进度：{1} 此前已经提交。",
                        Phrase(names.joined(separator: " and "), names.joined(separator: " 和 ")),
                        entry)
                )
            }
            let isCommitted = index <= state.members[receiver]?.standing.commitIndex ?? 0
            let caption =
                isCommitted
                ? Phrase(
                    "A majority has confirmed {0}, so the entry is committed.",
                    "多数成员已确认 {0}，因此这个条目已提交。", entry)
                : Phrase("{0} is not committed: {1}", "{0} 未提交：{1}", entry, verdict)
            return (Phrase("stored", "已保存"), isCommitted ? .good : .plain, caption)
        case .snapshot:
            return (
                Phrase("snapshot", "快照"), .plain,
                Phrase(
                    "\(receiver) is far behind, so \(sender) sends it all the data.",
                    "\(receiver) 落后太多，\(sender) 把全部数据发给它。")
            )
        case .handOver:
            return (
                Phrase("take over", "请接任"), .plain,
                Phrase(
                    "The leader \(sender) asks \(receiver) to take over.",
                    "leader \(sender) 请 \(receiver) 接任。")
            )
        }
    }
}
