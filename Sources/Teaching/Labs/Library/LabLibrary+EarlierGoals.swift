import Encoding
import Foundation

extension LabLibrary {
    /// `lab` with the goals that it had in release 2, and the places of the steps whose goals have
    /// changed since. Nil if none has.
    ///
    /// **Throws** if the file of those goals is damaged.
    package func release2(of lab: Lab) throws(LabError) -> (lab: Lab, changed: [Int])? {
        let file = root + "/labs/release-2-goals.txt"
        guard let data = FileManager.default.contents(atPath: file) else { return nil }
        var parsers: [StepParser] = []
        var isOwn = false
        for (index, line) in SavedText.lines(SavedText.text(Array(data))).enumerated() {
            if line.hasPrefix("== ") {
                isOwn = line.hasPrefix("== \(lab.name)/")
                guard isOwn, let name = line.split(separator: "/").last else { continue }
                parsers.append(StepParser(name: String(name), line: 0, file: file, format: 2))
            } else if isOwn {
                try parsers[parsers.count - 1].take(String(line), index + 1)
            }
        }
        let earlier = parsers.map(\.step)
        let changed = lab.steps.indices.filter { earlier.map(\.name).contains(lab.steps[$0].name) }
        if changed.isEmpty { return nil }
        var result = lab
        result.format = 2
        result.blocks = lab.blocks.map { block in
            guard case .step(var step) = block,
                let old = earlier.first(where: { $0.name == step.name })
            else { return block }
            (step.waits, step.checks, step.facts) = (old.waits, old.checks, old.facts)
            return .step(step)
        }
        return (result, changed)
    }
}
