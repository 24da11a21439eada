import Foundation
import Phrases
import Session
import TestSupport
import Transcript

@testable import Labs
@testable import Tutor

/// The labs as they are, from the folder of the package.
enum RealLab {
    static let names = LabLibrary(root: root, language: .english).names

    /// The labs that are forged and routed: all, or those of `LABS=3,21`.
    static let chosen: [String] = {
        guard let list = ProcessInfo.processInfo.environment["LABS"] else { return names }
        return list.split(separator: ",").map { word in
            let name = names.first { $0 == word || Int($0.prefix(2)) == Int(word) ?? -1 }
            guard let name else { fatalError("LABS names no lab: \(word)") }
            return name
        }
    }()

    /// The folder of the package, or the checkout that `LABS_ROOT` names.
    static let root = ProcessInfo.processInfo.environment["LABS_ROOT"] ?? BuiltProgram.root

    static func lab(_ name: String, language: Language = .english) throws -> Lab {
        let lab = try LabLibrary(root: root, language: language).lab(name)
        return name == "02-watch" ? shortened(lab) : lab
    }

    /// Nineteen minutes rather than nineteen hours: those take a minute without optimisation.
    private static func shortened(_ lab: Lab) -> Lab {
        func shorten(_ lines: [String]) -> [String] {
            lines.map { $0.replacing("19h", with: "19m") }
        }
        var lab = lab
        for section in lab.transcript.sections.indices {
            for index in lab.transcript.sections[section].commands.indices {
                var command = lab.transcript.sections[section].commands[index]
                command.input = shorten(command.input)
                command.output = shorten(command.output)
                lab.transcript.sections[section].commands[index] = command
            }
        }
        return lab
    }

    /// A fresh cluster, a lab's files laid out.
    static func console(_ lab: Lab) throws -> SessionConsole {
        try LabWorkbench(library: nil, texts: Texts(.english)).console(for: lab)
    }
}
