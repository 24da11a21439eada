import Drills
import Foundation
import LabTestSupport
import Labs
import Phrases
import TestSupport
import Testing

@Suite("Drills and tasks that release 5 has stored", .contained)
struct StoredDrillTests {
    @Test("a teacher's task with `seeds: no` opens")
    func taskWithSeeds() throws {
        let learner = try TestLearner()
        let shop = BuiltProgram.root + "/labs/drills"
        try FileManager.default.copyItem(atPath: shop, toPath: learner.folder + "/labs/drills")
        let task = try String(
            contentsOfFile: shop + "/tasks/helm/render-and-apply.txt", encoding: .utf8)
        try learner.write("seeds: no\n" + task, "labs/drills/tasks/helm/own.txt")
        var ignored: [String] = []
        let catalog = try learner.library.faultCatalog { key, _ in ignored.append(key) }
        #expect(ignored == ["seeds"])
        #expect(catalog.problems.isEmpty && catalog.tasks.contains { $0.entry.name == "own" })
    }

    /// The version of a `Moment` depends on its drill's version. Update a row if you edit that drill's fault or task.
    @Test(
        "a drill has the same version number that release 5 wrote into its proofs",
        arguments: [
            ("drill-7-3-3fee63c1510e", "a9e79403"), ("drill-7-1-b2efe8", "d2e48c7a"),
        ])
    func versions(name: String, version: String) throws {
        for language in Language.allCases {
            let lab = try LabLibrary(root: BuiltProgram.root, language: language).lab(name)
            #expect(lab.version.description == version)
        }
    }
}
