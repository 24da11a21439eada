package import UserFiles

/// A folder on the learner's own machine. Sessions mirror the folder into the master's home (see `Mirror`).
///
/// `SafeFolder` prevents access to anything outside the folder, whether through `..` or through a link.
package struct Workspace: Sendable {
    /// Where the folder appears on the master.
    package static let home = "/root"

    let folder: SafeFolder
    /// Receives the files that commands remove or replace.
    package let trash: Trash

    /// Why a folder cannot be a workspace or cannot take a file, with a message for the user.
    package struct Failure: Error, CustomStringConvertible {
        package var description: String
    }

    /// `trash` receives the files that commands remove or replace. `ownFolders` are Kubarium's own
    /// folders, such as its state folder and a stored cluster's folder. They are not mirrored.
    ///
    /// - Throws: If `path` is not a readable folder, or is one of `ownFolders`.
    package init(path: String, trash: Trash = .standard, ownFolders: [String] = []) throws(Failure)
    {
        guard RealFile(path).exists else {
            throw Failure(description: "the workspace \(path) does not exist")
        }
        let own = ownFolders + trash.paths
        guard let folder = SafeFolder(path: path, ownFolders: own) else {
            throw Failure(description: "the workspace \(path) is not a folder that can be read")
        }
        guard !own.map({ RealFile($0).absolutePath }).contains(folder.path) else {
            throw Failure(
                description:
                    "Kubarium keeps its own data in \(path), so it cannot be the workspace; "
                    + "name another folder for one of the two")
        }
        self.folder = folder
        self.trash = trash
    }

    /// Converts a path on the master to a path relative to the home; nil if it is outside the home.
    package static func name(inHome path: String) -> String? {
        path.utf8.starts(with: (home + "/").utf8)
            ? String(decoding: path.utf8.dropFirst(home.utf8.count + 1), as: UTF8.self) : nil
    }

    /// The path on the master for a name in the workspace folder.
    package static func path(of name: String) -> String { home + "/" + name }

    /// What the folder has under a name.
    enum Presence: Equatable {
        case absent
        case file([UInt8], isExecutable: Bool)
        case folder
        /// Something that cannot be read as a file of at most `Defaults.workspaceFileBytes`.
        case other(FileProblem)

        var contents: [UInt8]? { if case .file(let contents, _) = self { contents } else { nil } }
    }

    func presence(_ name: String) -> Presence {
        do throws(FileProblem) {
            let file = try folder.place(name).read(limit: Defaults.workspaceFileBytes)
            return file.map { .file($0.contents, isExecutable: $0.mode & 0o100 != 0) } ?? .absent
        } catch {
            if error == .absent || error == .notAFolder { return .absent }
            return folder.isFolder(name) ? .folder : .other(error)
        }
    }

    /// The version of a regular file; nil if there is no such file, or it has changed very recently.
    func settledVersion(of name: String) -> FileVersion? {
        (try? folder.place(name))?.status.flatMap { $0.isSettled ? $0.version : nil }
    }

    // MARK: - Single files

    /// The path of the file `name` on the learner's computer.
    package func realPath(of name: String) -> String { folder.path + "/" + name }

    /// The place for a proof that the learner has called `name`. Missing folders are created.
    ///
    /// - Throws: If `name` is a dot file, or leads out of the folder.
    package func placeForProof(_ name: String) throws(Failure) -> FilePlace {
        guard Direction(ofFile: name) == .both, SafeFolder.isInside(name) else {
            throw Failure(description: "\(name) is not a file below the workspace folder")
        }
        do { return try folder.place(name, creating: true) } catch { throw notWritten(name, error) }
    }

    /// Writes a proof into the folder. Only an earlier proof can be overwritten, and that proof goes to the trash.
    ///
    /// - Returns: The number of the earlier proof in the trash, if there was one.
    package func save(_ contents: [UInt8], as name: String) throws(Failure) -> String? {
        let place = try placeForProof(name)
        if let head = try? place.head(RecordingText.consoleTextHead.utf8.count),
            !RecordingText.begins(head)
        {
            throw Failure(
                description: "\(name) already exists and is not a saved session; use another name")
        }
        do throws(FileProblem) {
            var keeper = FileKeeper(cause: "save \(name)", trash: trash)
            // Only the owner may read a proof, because it contains every typed line and the files that were read.
            try keeper.write(contents, to: place, mode: 0o600)
            return keeper.keptEntries
        } catch { throw notWritten(name, error) }
    }

    private func notWritten(_ name: String, _ problem: FileProblem) -> Failure {
        Failure(description: "\(name) is not written to the workspace \(folder.path): \(problem)")
    }

    /// Returns the workspace name for a path on the master; nil if the file is not mirrored in both directions.
    package func name(of path: String) -> String? {
        Self.name(inHome: path).flatMap { Direction(ofFile: $0) == .both ? $0 : nil }
    }

    /// Makes sure that the file on the learner's machine has `contents`, and returns its path for an editor.
    ///
    /// Returns nil if the file has other content, or cannot be written.
    package func prepareForEditor(_ name: String, _ contents: [UInt8]) -> String? {
        let present = presence(name)
        guard present == .absent || present.contents == contents,
            let place = try? folder.place(name, creating: true)
        else { return nil }
        // Break a hard link first, or the editor would also change the other file.
        var keeper = FileKeeper(cause: "edit \(name)", trash: trash)
        guard
            place.status?.hasOtherNames == false || (try? keeper.write(contents, to: place)) != nil
        else {
            return nil
        }
        return place.path
    }

    /// The contents of the file `name` after editing; nil if it is missing or cannot be read.
    package func contents(of name: String) -> [UInt8]? { presence(name).contents }
}

/// Which way a name below the workspace is mirrored.
enum Direction {
    case both
    /// A project's dot file, such as `.env`. It is copied to the session, but never back.
    case inward
    /// A dot folder and its contents, or a shell start-up file. These are not mirrored.
    case neither

    /// Shell start-up files. The master has its own versions, because a real home's files would break the prompt.
    private static let shellFiles: Set<String> = [
        ".bash_history", ".bash_login", ".bash_logout", ".bash_profile", ".bashrc", ".profile",
    ]

    init(ofFile name: String) {
        let parts = name.utf8.split(separator: UInt8(ascii: "/"))
        let isDot = parts.map { $0.first == UInt8(ascii: ".") }
        if isDot.dropLast().contains(true) || Self.shellFiles.contains(name) {
            self = .neither
        } else {
            self = isDot.last == true ? .inward : .both
        }
    }

    init(ofFolder name: String) { self.init(ofFile: name + "/-") }
}
