import Labs
import PageBridge
import Phrases
import API
import ArgumentParser
import Foundation
import REPL

/// The live picture of a session.
struct PageOptions: ParsableArguments {
    @Flag(help: "Also show the lesson and the scene in the browser.")
    var page = false
    /// `kubarium class` passes this flag to each learner's session.
    @Flag(help: .private)
    var seat = false
    /// `kubarium web` passes this flag in addition to `--seat`.
    @Flag(help: .private)
    var alone = false

    /// Starts the page's server, which ends with this process, and prints the address of `file`.
    func feed(in language: Language, at file: String = "") throws(Failure) -> PageFeed? {
        if seat {
            ChildProcess.closeOtherFiles()
            return PageFeed(PageLink(descriptor: PageLink.inherited), isSeat: true, isAlone: alone)
        }
        guard page else { return nil }
        guard isatty(STDIN_FILENO) == 1 else { throw Failure("--page needs a terminal") }
        guard
            let link = PageLink(starting: [
                ServerProgram.path, "class", "--picture-only", "--port", "0", "--lang",
                language.rawValue,
            ]), let address = link.receive(waits: true)["value"].string
        else {
            throw Failure(
                "--page needs \(ServerProgram.path), which did not start. Build it with `make build`."
            )
        }
        print(Texts.mark + address.replacing("/#", with: "/\(file)#"))
        fflush(nil)
        return PageFeed(link, isSeat: false)
    }
}
