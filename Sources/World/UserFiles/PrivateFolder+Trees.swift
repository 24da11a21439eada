import Foundation

/// For a folder that is Kubarium's own copy of something, and that it replaces as a whole.
extension PrivateFolder {
    /// Creates the folder with `files`, which cannot escape from it. If a path repeats, the last file wins.
    package func fill(with files: [(path: String, bytes: [UInt8])]) throws(FileProblem) {
        try make()
        guard let folder = SafeFolder(path: path) else { throw .last }
        for file in files {
            try folder.place(file.path, creating: true).overwrite(file.bytes, mode: 0o600)
        }
    }

    /// Renames the folder to `other`, which must not exist.
    package func move(to other: PrivateFolder) throws(FileProblem) {
        guard rename(path, other.path) == 0 else { throw .last }
    }

    /// Removes the folder with all that is in it; returns whether it is gone.
    @discardableResult
    package func removeWhole() -> Bool {
        (try? FileManager.default.removeItem(atPath: path)) != nil
    }
}
