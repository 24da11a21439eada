import Labs

/// A line that releases 3 to 5 printed to show a learner's progress through a lab, in English or in Chinese.
enum ScreenHeading {
    /// A line such as `## Lab 21: Optimistic locking`, printed since release 5.
    case lab(label: String)
    /// A line such as `## Step 3 of 8: A lost update`, printed since release 5.
    case step(number: Int, count: Int)
    /// A line such as `## step create done (1 of 8)`.
    case stepDone(name: String, number: Int, count: Int)
    /// A line such as `## Lab 21 is done: 20 of 20 points.`, printed since release 5.
    case labDone(label: String)

    /// Parses `line`. Returns nil if the line is not one of these headings.
    init?(_ line: String) {
        guard line.hasPrefix("## ") else { return nil }
        let text = line.dropFirst(3)
        if text.hasPrefix("Lab ") || text.hasPrefix("实验 ") {
            if let match = text.prefixMatch(of: /\S+ (\S+) (?:is done: |已完成：得)/) {
                self = .labDone(label: String(match.1))
            } else if let match = text.prefixMatch(of: /\S+ ([^\s:：]+)[:：]/) {
                self = .lab(label: String(match.1))
            } else {
                return nil
            }
        } else if text.hasPrefix("Step ") || text.hasPrefix("第 "),
            let match = text.prefixMatch(of: /\S+ (\d+) (?:of|步，共) (\d+)(?: 步)?(?:[:：]|$)/),
            let number = Int(match.1), let count = Int(match.2)
        {
            self = .step(number: number, count: count)
        } else if text.hasPrefix("step ") || text.hasPrefix("步骤 "),
            let match = text.wholeMatch(of: /\S+ (.+) (?:done \(|完成（)(\d+)(?: of |\/)(\d+)[)）]/),
            let number = Int(match.2), let count = Int(match.3)
        {
            self = .stepDone(name: String(match.1), number: number, count: count)
        } else {
            return nil
        }
    }
}

extension [ScreenHeading] {
    /// The number of steps of `lab` that the headings show as finished.
    ///
    /// - Parameter count: The number of steps that the lab had at that time.
    func finishedSteps(of lab: Lab, count: Int) -> Int {
        let names = lab.steps.map(\.name)
        var finished = 0
        var isInLab = true
        for heading in self {
            switch heading {
            case .lab(let label): isInLab = label == lab.label
            case .step(let number, count) where isInLab:
                finished = Swift.max(finished, number - 1)
            case .stepDone(let name, let number, count) where names.contains(name):
                finished = Swift.max(finished, number)
            case .labDone(lab.label): finished = count
            default: break
            }
        }
        return finished
    }

    /// Returns the step's name from the last heading of the form
    /// `step NAME done (number of count)`; nil if there is no such heading.
    func name(ofStep number: Int, of count: Int) -> String? {
        for case .stepDone(let name, number, count) in reversed() { return name }
        return nil
    }
}
