import JumpFuzz
import LabTestSupport
import Labs
import Phrases
import TestSupport
import Testing

@Suite("Jumps in generated clusters", .contained)
struct JumpTests {
    /// One seed starts from a new cluster, and the other from the end of a lab.
    @Test("a clock jump gives the same state as a full run", arguments: [7, 37] as [UInt64])
    func sameAsSlowWay(seed: UInt64) throws {
        func play(skips: Bool) throws -> JumpOutcome {
            let stage = try JumpStage(
                seed: seed, LabLibrary(root: RealLab.root, language: .english))
            return withExtendedLifetime(stage) {
                JumpOutcome(of: JumpScript(seed: seed), in: stage.session, skips: skips)
            }
        }
        let jump = try play(skips: true)
        #expect(jump.hasSkipped)
        #expect(jump.hasObjects)
        #expect(jump.difference(from: try play(skips: false)) == nil)
    }
}
