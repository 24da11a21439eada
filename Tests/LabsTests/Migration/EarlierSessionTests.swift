import Evidence
import Judging
import LabTestSupport
import Labs
import Session
import Simulation
import TestSupport
import Testing

@testable import Grading
@testable import Migration

@Suite("Sessions of earlier releases", .contained)
struct EarlierSessionTests {
    private func read(_ release: Int, _ lines: String...) throws(RecordingText.SyntaxError)
        -> SessionRecording
    {
        let all = ["kubarium-session \(release)", "seed 3"] + lines + ["end", ""]
        return try Migrator().recording(all.joined(separator: "\n"))
    }

    @Test(
        "a session from each earlier release keeps its lines when converted to the current format",
        arguments: 1...RecordingText.currentRelease)
    func everyRelease(release: Int) throws {
        let stored = try read(release, "@1 . line echo a", "@2 . told")
        #expect(stored.entries.map(\.input) == [.line("echo a"), .commandFinished])
        #expect(stored.lacksOptions == (release < 4))
        let today = try RecordingText.parse(RecordingText(stored).rendered)
        #expect(today.entries == stored.entries)
    }

    @Test(
        "a space at the end of a line is kept in release 2, and dropped in release 3")
    func blanks() throws {
        #expect(
            try read(2, "@1 . line a: ", "@1 . line ").entries.map(\.input) == [
                .line("a: "), .line(""),
            ])
        #expect(try read(3, "@1 . line a: ").entries.map(\.input) == [.line("a:")])
    }

    @Test("in a session of release 1, the command `lab N` opens the lab")
    func labsInPlace() throws {
        let stored = try read(1, "@1 . line lab 3", "@2 . told", "@3 . line lab 21", "@4 . told")
        #expect(stored.labs == ["03-downward-env", "21-optimistic-locking"])
        #expect(try read(2, "@1 . line lab 3", "@2 . told").labs.isEmpty)
    }

    @Test("a syntax error reports the line number in the stored file, counting a `began-in` line")
    func lineNumbers() {
        #expect(throws: Never.self) { try read(5, "began-in 2") }
        let error = #expect(throws: RecordingText.SyntaxError.self) {
            try read(5, "began-in 2", "@1 . nothing")
        }
        #expect(error?.line == 4)
    }

    @Test(
        "a carried-over step that has no lab version is accepted only from releases before 5",
        arguments: 3...RecordingText.currentRelease)
    func carriedVersions(release: Int) throws {
        let step = CarriedStep(name: "create", points: 3, isShown: false, release: release)
        let origin = try #require(
            Receipt(step, at: SimulatedInstant(secondsSinceEpoch: 0)).carriedFrom)
        // Use the lab exactly as the library loads it.
        let lab = try RealLab.lab("03-downward-env")
        #expect(origin.isKnown(to: lab) == (release < 5))
    }

    @Test(
        "a session's cluster profile may differ from its lab's profile only if the session began before release 4"
    )
    func profiles() {
        let heads = ["3", "5\nbegan-in 3", "4", "5", "5\nbegan-in 4"]
        let checked = heads.map {
            EarlierSession("kubarium-session \($0)\nend\n")?.firstRelease.requiresCurrentProfile
        }
        #expect(checked == [false, false, true, true, true])
    }

    @Test("a session that has lost its seal is not mistaken for work from a release without seals")
    func lostSeal() {
        let heads = (1...RecordingText.currentRelease).map { "kubarium-session \($0)\nend\n" }
        #expect(heads.filter(Migrator().predatesSeals) == Array(heads.prefix(3)))
    }

    @Test("a proof of release 1 belongs to the last lab that `lab N` has opened")
    func labels() throws {
        let lab = try RealLab.lab("30-security")
        let proof =
            "kubarium-session 1\nseed 3\n@1 . line lab 30\n@2 . told\n@3 . line lab 99\n@4 . told\nend\n"
        #expect(Migrator.label(of: proof, among: [lab]).labs == [lab.name])
    }

    @Test(
        "a release 2 proof that a teacher accepted keeps its digest, which includes trailing spaces"
    )
    func acceptedProof() {
        let proof = "kubarium-session 2\n@1 . line \nend\n"
        let line = AcceptedProofs.line(for: proof + "learner Ann\n", at: "Ann/03.txt")
        #expect(
            line == "703556cf29f94411db0c448348271903c868bf76b3e7430ef15ba5d9a8dad63c Ann/03.txt")
    }

    @Test("terminal text with the current lab heading is never mistaken for text from release 2")
    func screens() throws {
        let step = "[root@server4-master ~]$ true\n## step create done (1 of 10)\n"
        #expect(EarlierScreen.migrated(step) == step)
        #expect(EarlierScreen.migrated("## Lab 4: Downward API\n" + step) == nil)
    }

    @Test("the output of `partition` in release 5 terminal text is updated to the current wording")
    func rewordedReply() {
        let reworded = EarlierScreen.reworded("the network is parted: etcd1 | etcd2 etcd3\n")
        #expect(reworded == "the network is partitioned: etcd1 | etcd2 etcd3\n")
    }
}
