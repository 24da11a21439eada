import Phrases
import Foundation
package import Labs

/// What the teacher has chosen.
package struct ClassSettings: Sendable {
    /// Limits on the number of concurrent learners, and on the resources that each learner may use.
    package struct Limits: Sendable {
        let learners: Int
        let megabytes: Int
        let seconds: Int

        /// `seconds` limits the processor time that a learner may use in one burst. See `Allowance`.
        package init(learners: Int, megabytes: Int, seconds: Int) {
            self.learners = learners
            self.megabytes = megabytes
            self.seconds = seconds
        }
    }

    let library: LabLibrary
    let address: String?
    let port: Int
    let folder: String?
    let limits: Limits
    /// Whether to replace the join code and the teacher's key that an earlier run has saved.
    package var renewsKeys = false
    /// Whether a new class uses each lab's default seed for all learners.
    package var wantsOneSeed = false
    /// For `kubarium web`: the state folder of the only learner.
    package var ownState: String?
    /// For `kubarium web`: the name and the class word that this learner has given.
    package var ownEnrolment: (learner: String, word: String)?
    /// The address to listen on. TLS and the join code are enabled only if `address` is set.
    package var host: String
    /// The executable that the server starts for sessions and for grading.
    var program = Bundle.main.executablePath ?? CommandLine.arguments[0]

    /// If `address` is nil, the server listens on loopback, without TLS or a join code. If `folder` is nil, the server
    /// has one seat. That seat uses `ownState` if set, and otherwise shows the session that started the server.
    package init(library: LabLibrary, address: String?, port: Int, folder: String?, limits: Limits)
    {
        var library = library
        if let folder {
            library.coursePaths.insert(
                URL(fileURLWithPath: folder + "/" + Moment.courseFolder).path, at: 0)
        }
        self.library = library
        self.address = address
        self.port = port
        self.folder = folder
        self.limits = limits
        host = address ?? "127.0.0.1"
    }

    /// The host for a browser. A container that listens on 0.0.0.0 is reached at 127.0.0.1.
    var hostInURL: String { host == "0.0.0.0" ? "127.0.0.1" : host }

    var language: Language { library.language }

    /// Returns the command line that runs this program with `words`, in the class's language.
    func command(_ words: String...) -> [String] {
        [program] + words + ["--lang", library.language.rawValue]
    }

    /// The environment variables that make a child process use the same labs, courses and faults as this process.
    var libraryVariables: [String: String] {
        [
            "KUBARIUM_HOME": library.root, "KUBARIUM_FAULTS": library.ownFaults ?? "",
            LabLibrary.coursesVariable: library.coursePaths.joined(separator: "\n"),
        ]
    }

    /// The path of `name` in the class's folder.
    func path(_ name: String) -> String { "\(folder ?? ".")/\(name)" }
}

/// An error with a message for the teacher or a learner.
struct Refusal: Error, CustomStringConvertible {
    let description: String
    /// The translatable form of the message, so that a web page can show it in the reader's language.
    let phrase: Phrase
    /// The name of an existing seat, if the refused name differs from it only in accents. The page offers a new seat.
    var namesake: String?

    init(_ description: String) { self.init(description, description) }

    init(_ english: String, _ chinese: String) {
        description = english
        phrase = Phrase(english, chinese)
    }
}
