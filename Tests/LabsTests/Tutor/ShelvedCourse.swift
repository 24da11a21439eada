import API
import Foundation
import Labs
import PKI
import Simulation
import Testing
import Tutor
import UserFiles

@testable import Gateway

/// The moves of the model test that change a course on the shelf and the user's kubeconfig, with what
/// each of the two must hold afterwards.
final class OtherStoredWork {
    enum CourseMove: CaseIterable { case update, faultyUpdate, remove }
    enum KubeconfigMove: CaseIterable { case session, killedSession, sessionThatSetsNamespace }

    private let desk: Desk
    private let shelf: CourseShelf
    /// The lab of the course on the shelf; nil while there is no course.
    private var lab: String?
    private var namespace: String?
    private var count = 0

    init(_ desk: Desk) throws {
        self.desk = desk
        shelf = try #require(
            CourseShelf(environment: ["KUBARIUM_STATE": desk.state], trash: desk.trash))
        try desk.write(
            "contexts: [{name: work, context: {cluster: w}}]\ncurrent-context: work\n", "config")
    }

    /// Returns the move as text.
    func changeCourse(_ move: CourseMove) throws -> String {
        count += 1
        let (old, isFaulty) = (lab, move == .faultyUpdate && lab != nil)
        let new =
            "title: Version \(count)\n\(isFaulty ? "formt" : "format"): 3\n\n```step a\ndo: A.\ngoal: configmap/a is there\n```\n"
        if move == .remove {
            #expect(((try? shelf.remove("c")) != nil) == (old != nil))
            lab = nil
        } else {
            _ = try? shelf.add([("labs/1-a/lab.md", Array(new.utf8))], as: "c", replaces: true) {
                old, new throws(LabError) in
                let update = CourseUpdate(
                    from: old, to: new, in: desk.library, book: ProgressBook())
                if let fault = update.faults.first { throw LabError(fault) }
            }
            if !isFaulty { lab = new }
        }
        #expect(
            (try? String(contentsOfFile: shelf.path(of: "c") + "/labs/1-a/lab.md", encoding: .utf8))
                == lab)
        if let old, old != lab {
            #expect(try desk.trash.entries.map(desk.trash.contents).contains(Array(old.utf8)))
        }
        return " course \(move)"
    }

    /// Returns the move as text.
    func changeKubeconfig(_ move: KubeconfigMove) throws -> String {
        count += 1
        let (file, simulation) = (
            KubeconfigFile(path: desk.folder + "/config"), Simulation(seed: 1)
        )
        let authority = try SocketAuthority(
            beside: CertificateAuthority(commonName: "kubernetes", simulation: simulation),
            clientsNow: simulation.now)
        let admin = try authority.issue(commonName: "kubarium", for: .client)
        func content() throws -> Value {
            try #require(
                try Manifest.documents(String(contentsOfFile: file.path, encoding: .utf8)).first)
        }
        _ = try file.add(
            .init(
                port: 1, hasFixedPort: false, authority: authority, admin: admin, isOfSession: true)
        )
        var config = try content()
        var contexts = config.list("contexts")
        try #require(config["current-context"] == "kubarium" && contexts.count == 2)
        #expect(contexts[1]["context"]["namespace"].string == namespace)
        if move == .sessionThatSetsNamespace {
            namespace = "n\(count)"
            var fields = contexts[1]["context"] ?? [:]
            fields["namespace"] = .string(namespace ?? "")
            contexts[1]["context"] = fields
            config["contexts"] = .array(contexts)
            try desk.write(JSONWriter.text(config), "config")
        }
        guard move != .killedSession else { return " kubeconfig \(move)" }
        try file.withdraw("kubarium", isDead: true)
        #expect(try content()["current-context"] == "work")
        #expect(try content().list("contexts").count == (namespace == nil ? 1 : 2))
        return " kubeconfig \(move)"
    }
}
