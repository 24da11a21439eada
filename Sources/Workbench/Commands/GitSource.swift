import Authoring
import Foundation
import Labs
import UserFiles

/// A course in a git repository, fetched with the locally installed git.
struct GitSource {
    private let url: String

    /// Nil unless `word` is a URL, or `user@host:path`.
    init?(_ word: String) {
        guard !FileManager.default.fileExists(atPath: word),
            word.prefixMatch(of: /[a-z+]+:\/\/|[\w.-]+@[\w.-]+:/) != nil
        else { return nil }
        url = word
    }

    /// Returns the files of the latest commit. Git fetches no submodules, and runs no code from the repository.
    func files() throws(LabError) -> CourseSource {
        if [".zip", ".tar.gz", ".tgz", ".tar"].contains(where: url.hasSuffix) {
            throw LabError("Kubarium downloads no archives; download it, and name the file")
        }
        let work = PrivateFolder(NSTemporaryDirectory()).folder(
            "kubarium-course-" + ProcessInfo.processInfo.globallyUniqueString)
        defer { work.removeWhole() }
        let git = Foundation.Process()
        git.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        git.arguments = [
            "git", "-c", "protocol.ext.allow=never", "clone", "--quiet", "--depth", "1", "--", url,
            work.folder("course").path,
        ]
        do {
            try work.make()
            try git.run()
        } catch { throw LabError("git cannot be started: \(error)") }
        git.waitUntilExit()
        guard git.terminationStatus == 0 else {
            throw LabError(
                git.terminationStatus == 127
                    ? "git is missing; install it, or name a downloaded archive"
                    : "git could not fetch it")
        }
        return try CourseSource(path: work.folder("course").path)
    }
}
