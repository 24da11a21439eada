import Labs
import PageBridge
import Phrases
import API
import ArgumentParser
import Foundation

/// The options for the page that shows a live picture of a session.
struct PageOptions: ParsableArguments {
    @Flag(help: "Also show the lesson and the scene in the browser.")
    var page = false

    /// Starts the page's server, and prints the address of `file`. The server ends when this process does.
    func link(in language: Language, at file: String = "") throws(Failure) -> PageLink? {
        guard page else { return nil }
        guard isatty(STDIN_FILENO) == 1 else { throw Failure("--page needs a terminal") }
        guard
            let link = PageLink(starting: [
                ServerProgram.path, "picture", "--lang", language.rawValue,
            ]), let address = link.receive(waits: true)["value"].string
        else {
            throw Failure(
                "--page needs \(ServerProgram.path), which did not start. Build it with `make build`."
            )
        }
        print(Texts.mark + address.replacing("/#", with: "/\(file)#"))
        fflush(nil)
        return link
    }
}
