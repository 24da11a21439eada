import Encoding
import Phrases

/// The labs that Kubarium's own lines on a screen name, in any language.
package struct LabMentions {
    /// The names before a title, as in `## 03-downward-env: Environment variables`. Other lines have that form, too,
    /// so not each of them is a lab's.
    package private(set) var titled: [String] = []
    /// The labs of which a line says that they are done.
    package private(set) var done: [String] = []

    package init(in lines: [String]) {
        let endings = Language.allCases.map { Texts($0).labDone(named: "\0").parts(between: "\0") }
        for line in lines where line.hasPrefix(Texts.mark) {
            let text = String(line.dropFirst(Texts.mark.count))
            if let form = endings.first(where: { text.hasPrefix($0[0]) }),
                let (name, _) = String(text.dropFirst(form[0].count)).splitOnce(form[1].trimmed)
            {
                done.append(name.trimmed)
            } else if let colon = text.firstIndex(where: { $0 == ":" || $0 == "：" }) {
                titled.append(String(text[..<colon]))
            }
        }
    }
}
