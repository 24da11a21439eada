import Drills
import LabTestSupport
import Labs
import Phrases
import TestSupport
import Testing

@testable import Migration

/// `Tests/Releases` and `ReleaseTests` replay stored work in these labs.
@Suite("The labs and drills of the releases without seals", .contained)
struct UnsealedLabTests {
    private func names(of kind: String, in text: String) -> [String] {
        DataSection.all(in: text).filter { $0.kind == kind }.map(\.name)
    }

    @Test(
        "each lab of release 3 can be rebuilt with the goals of release 2 or 3, and its points add up",
        arguments: [2, 3])
    func labs(release: Int) throws {
        let names = names(of: "lab", in: Embedded.release3Labs)
        #expect(names.count == 38)
        for name in names {
            let lab = try #require(try UnsealedLabs.lab(named: name, release: release))
            #expect(lab.pointsOfSteps.reduce(0, +) == lab.points, "\(name)")
        }
    }

    @Test(
        "a drill whose original goals cannot be restored is refused with a message that names the drill"
    )
    func unknownFault() throws {
        let library = LabLibrary(root: BuiltProgram.root, language: .english)
        let name = DrillName(faults: ["no-such-fault"], seed: 1, level: 2).description
        var lab = try RealLab.lab("03-downward-env")
        lab.name = name
        let release = try #require(Release(3))
        let error = try #require(throws: LabError.self) {
            try library.labWithOriginalGoals(lab, of: release)
        }
        #expect(error.description.hasPrefix("\(name) cannot be judged by the goals of release 3"))
    }

    @Test("each fault of release 3 gives a drill")
    func drills() throws {
        let library = LabLibrary(root: BuiltProgram.root, language: .english)
        let faults = names(of: "fault", in: Embedded.release3Drills)
        #expect(faults.count == 95)
        for fault in faults.map({ String($0.drop { $0 != "/" }.dropFirst()) }) {
            let name = DrillName(faults: [fault], seed: 1, level: 2)
            let step = try UnsealedDrills.lab(of: name, in: library).steps[0]
            #expect(
                step.isJudgedOnRequest && step.goals.allSatisfy { $0.advice == nil }, "\(fault)")
        }
    }
}
