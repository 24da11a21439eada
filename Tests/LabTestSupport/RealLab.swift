import Foundation
package import Phrases
package import Session
import TestSupport
import Transcript

package import Labs
import Tutor

/// The labs of this repository.
package enum RealLab {
    package static let names = LabLibrary(root: root, language: .english).names

    /// The labs to play in whole-lab tests: all labs, unless `LABS` names some, as in `LABS=3,21`.
    package static let chosen: [String] = {
        guard let list = ProcessInfo.processInfo.environment["LABS"] else { return names }
        return list.split(separator: ",").map { word in
            let name = names.first { $0 == word || Int($0.prefix(2)) == Int(word) ?? -1 }
            guard let name else { fatalError("LABS names no lab: \(word)") }
            return name
        }
    }()

    /// The folder of the package, or the checkout that `LABS_ROOT` names.
    package static let root = ProcessInfo.processInfo.environment["LABS_ROOT"] ?? BuiltProgram.root

    package static func lab(_ name: String, language: Language = .english) throws -> Lab {
        try LabLibrary(root: root, language: language).lab(name)
    }

    /// Returns a console on a fresh cluster that has the lab's files.
    package static func console(_ lab: Lab) throws -> SessionConsole {
        try LabWorkbench(library: nil, texts: Texts(.english)).console(for: lab)
    }
}
