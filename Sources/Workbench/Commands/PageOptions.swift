import API
import ArgumentParser
import Foundation
import REPL

/// The live picture of a session.
struct PageOptions: ParsableArguments {
    @Flag(help: "Also show a live picture of the cluster in the browser.")
    var page = false
    /// `kubarium class` starts each learner's prompt with this.
    @Flag(help: .private)
    var seat = false

    /// Starts the page's server, which ends with this process, and prints its address.
    func feed() throws(Failure) -> PageFeed? {
        if seat {
            ChildProcess.closeOtherFiles()
            return PageFeed(PageLink(descriptor: PageLink.inherited), isSeat: true)
        }
        guard page else { return nil }
        guard isatty(STDIN_FILENO) == 1 else { throw Failure("--page needs a terminal") }
        guard
            let link = PageLink(starting: [
                ServerProgram.path, "class", "--picture-only", "--port", "0",
            ]), let address = link.receive(waits: true)["value"].string
        else {
            throw Failure(
                "--page needs \(ServerProgram.path), which did not start. Build it with `make build`."
            )
        }
        print("## \(address)")
        fflush(nil)
        return PageFeed(link, isSeat: false)
    }
}
