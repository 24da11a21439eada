import Encoding
import Phrases

/// The labs that Kubarium's own lines on a screen name, in any language.
package struct LabMentions {
    /// The names before a title, as in `## 03-downward-env: Environment variables`. Other lines have that form, too,
    /// so not each of them is a lab's.
    package private(set) var titled: [String] = []
    /// The labs of which a line says that they are done.
    package private(set) var done: [String] = []

    /// A terminal calls a lab by its label, and `labs` gives its name.
    package init(in lines: [String], among labs: [Lab]) {
        func names(_ label: String) -> [String] {
            labs.filter { $0.label == label }.map(\.name)
        }
        let endings = Language.allCases.map { Texts($0).labDone(named: "\0").parts(between: "\0") }
        for line in lines where line.hasPrefix(Texts.mark) {
            let text = String(line.dropFirst(Texts.mark.count))
            let framing = TerminalLine(line)
            if case .labHeading(let label) = framing {
                titled += names(label)
            } else if case .labEnd(let label) = framing {
                done += names(label)
            } else if let form = endings.first(where: { text.hasPrefix($0[0]) }),
                let (name, _) = String(text.dropFirst(form[0].count)).splitOnce(form[1].trimmed)
            {
                done.append(name.trimmed)
            } else if let colon = text.firstIndex(where: { $0 == ":" || $0 == "：" }) {
                titled.append(String(text[..<colon]))
            }
        }
    }
}
