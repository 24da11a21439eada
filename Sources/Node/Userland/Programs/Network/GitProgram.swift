package import Encoding
import Machine
import PodNetwork

/// `git clone`: fetches the files of a repository on the simulated Internet.
///
/// Differs: `git` can only clone, and a clone has no history.
struct GitProgram: Applet {
    static let usage = "clone URL [DIRECTORY]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, table: "depth= b,branch= q,quiet single-branch")
        guard try options.operand(0, "the command") == "clone" else {
            throw AppletFailure.unsupported("the command \(options.operands[0])")
        }
        // The simulated repositories have one commit, on their first branch.
        _ = try options.choice("branch", ["main": 0, "master": 0])
        let url = try options.operand(1, "the URL").replacing(
            "git@github.com:", with: "https://github.com/"
        ).replacingSuffix("/", with: "").replacingSuffix(".git", with: "")
        let folder = options.operands.dropFirst(2).first ?? Path.name(url)
        guard ((try? call.files.list(call.process.resolve(folder))) ?? []).isEmpty else {
            return try await call.fail(
                "fatal: destination path '\(folder)' already exists and is not an empty directory.",
                status: 128)
        }
        if !options.has("quiet") { _ = try await call.fail("Cloning into '\(folder)'...") }
        let response: HTTPResponse
        do {
            response = try await WebClient(process: call.process).get(url + "/archive/HEAD.tar.gz")
        } catch let failure as WebClient.Failure {
            return try await call.fail("fatal: unable to access '\(url)/': \(failure)", status: 128)
        }
        guard let files = FileBundle(packed: response.body) else {
            return try await call.fail(
                "remote: \(text(response.body.prefix(600)))\nfatal: repository '\(url)/' not found",
                status: 128)
        }
        try call.save(files, in: folder)
        return 0
    }
}

extension Call {
    /// Writes all `files` below `folder`.
    package func save(_ files: FileBundle, in folder: String) throws {
        for (name, bytes) in files.sorted { try save(bytes, as: Path.join(folder, name)) }
    }
}
