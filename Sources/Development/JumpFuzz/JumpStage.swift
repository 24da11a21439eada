import Cluster
import Drills
import LabPrompt
package import Labs
import Phrases
package import Session
import Simulation
import Tutor

/// The initial cluster, which is shared by a few consecutive seeds.
package struct JumpStage {
    /// The number of seeds that share a stage, because building one takes longer than a short jump.
    package static let seedsPerStage: UInt64 = 5

    /// The name of the lab, the drill or the profile.
    package let name: String
    package let session: LearnerSession
    /// The lab's session, or nil if the stage is a new cluster.
    private let labSession: LabSession?

    /// Labs with this number or higher are races, which stop the clock.
    private static let firstRace = 43

    package init(seed: UInt64, _ library: LabLibrary) throws {
        let number = seed / Self.seedsPerStage
        var random = SeededGenerator(seed: number, stream: "stage")
        let workbench = LabWorkbench(library: library, texts: Texts(.english))
        let lab: Lab
        switch number % 4 {
        case 0, 1:
            var fresh = workbench
            fresh.topology.etcdMembers = random.next() % 4 == 0 ? 3 : 1
            name = "a new cluster with \(fresh.topology.etcdMembers) etcd members"
            session = try fresh.session(seed: number, pace: .instant).session
            labSession = nil
            return
        case 2:
            let catalog = try library.faultCatalog()
            let fault = catalog.faults[Int.random(in: catalog.faults.indices, using: &random)]
            let criteria = DrillCriteria(fault: fault.name, seed: number, level: 1)
            lab = try library.lab(of: catalog.choose(criteria, after: DrillHistory()), in: catalog)
            name = "the drill \(fault.name)"
        default:
            // Multiply by 16, which is coprime to `firstRace`, so that the seeds cycle through all non-race labs.
            lab = try library.lab("\(Int(number / 4) * 16 % Self.firstRace)")
            name = "the end of lab \(lab.name)"
        }
        let opened = try LabSession(workbench, recording: lab.start)
        _ = opened.open(lab)
        for step in lab.drill == nil ? lab.steps : [] {
            for command in Solution(lab).commands(of: step) {
                opened.whilePlaying { opened.play(command) }
            }
            opened.wait(for: step)
        }
        labSession = opened
        session = opened.session
    }
}
