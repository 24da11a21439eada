import Etcd

let memberCases: [ConformanceCase] = [
    ConformanceCase("the members are listed by their ids, with where they are") { context in
        let list = try await context.etcd.members(isLinearizable: true)
        let status = try await context.etcd.status()
        try context.expect(list.members.contains { $0.id == status.memberID }, "itself")
        try context.expect(list.members.map(\.id), is: list.members.map(\.id).sorted(), "order")
        try context.expect(list.header.revision, is: 0, "members have no part in the keys' history")
        for member in list.members where member.id == status.memberID {
            try context.expect(!member.peerURLs.isEmpty && !member.clientURLs.isEmpty, "URLs")
            try context.expect(!member.name.isEmpty && !member.isLearner, "a member that started")
        }
    },
    ConformanceCase("a learner comes and goes", needs: [.membership]) { context in
        let peerURLs = ["http://127.0.0.1:32380"]
        // A member ID is derived from the current second, so wait before a removed member is added again.
        try await context.pause(.seconds(2))
        let added = try await context.etcd.changeMembership(
            .add(peerURLs: peerURLs, isLearner: true))
        guard let learner = added.changed else {
            throw Discrepancy(description: "the answer does not say which member was added")
        }
        try context.expect(learner.peerURLs, is: peerURLs, "its URLs")
        try context.expect(learner.isLearner && learner.name.isEmpty, "a learner, not started")
        do {
            try await context.pause(.seconds(2))
            try await context.expect(.peerURLExists) {
                try await context.etcd.changeMembership(.add(peerURLs: peerURLs, isLearner: true))
            }
            try await context.expect(.tooManyLearners) {
                try await context.etcd.changeMembership(
                    .add(peerURLs: ["http://127.0.0.1:42380"], isLearner: true))
            }
            try await context.expect(.learnerNotReady) {
                try await context.etcd.changeMembership(.promote(learner.id))
            }
            try await context.etcd.changeMembership(
                .update(learner.id, peerURLs: ["http://127.0.0.1:52380"]))
        } catch {
            try await context.etcd.changeMembership(.remove(learner.id))
            throw error
        }
        let left = try await context.etcd.changeMembership(.remove(learner.id))
        try context.expect(!left.members.contains { $0.id == learner.id }, "it is gone")
        try await context.expect(.memberNotFound) {
            try await context.etcd.changeMembership(.promote(learner.id))
        }
    },
    ConformanceCase("a change of an unknown member is refused", needs: [.membership]) { context in
        try await context.expect(.memberNotFound) {
            try await context.etcd.changeMembership(.remove(0xdead))
        }
        try await context.expect(.memberNotFound) {
            try await context.etcd.changeMembership(
                .update(0xdead, peerURLs: ["http://127.0.0.1:52380"]))
        }
        let own = try await context.etcd.status().memberID
        try await context.expect(.memberNotLearner) {
            try await context.etcd.changeMembership(.promote(own))
        }
    },
]
