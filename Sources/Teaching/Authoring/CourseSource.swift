import Encoding
package import Labs
import Linux
import Session
import UserFiles

/// The files that `course add` reads from a folder or an archive.
///
/// - Invariant: Every path is inside the course. A symbolic link in a folder is replaced by its
///   target if the target is inside the course. Any other link is left out.
package struct CourseSource {
    package private(set) var files: [(path: String, bytes: [UInt8])] = []
    /// One message for each file that was left out, with the reason.
    package private(set) var omissions: [String] = []
    private var size = 0

    /// The largest total size of a course's files.
    package static let mostBytes = 256 << 20

    package init(path: String) throws(LabError) {
        guard RealFile(path).exists else {
            throw LabError("there is no folder or file \(path)")
        }
        if RealFile(path).isFolder {
            try read(LabFolder(confinedTo: path))
        } else {
            try unpack(path)
        }
        for record in files.filter({ ClassFiles.isRecord($0.bytes) }).map(\.path) {
            files.removeAll { ClassFiles.includes($0.path, record: record) }
            omissions.append("\(record) and the learners' work beside it belong to a class")
        }
    }

    private mutating func read(_ folder: LabFolder) throws(LabError) {
        let names = folder.files(below: "")
        guard names.count < LabFolder.mostFiles / 2 else { throw Self.tooLarge }
        for name in names {
            guard !name.hasLostBytes else {
                omissions.append("the name of \(name) is not UTF-8; rename the file")
                continue
            }
            let bytes: [UInt8]
            do { bytes = try folder.bytes(name) } catch {
                omissions.append(error.description)
                continue
            }
            try add(name, bytes)
        }
    }

    private mutating func unpack(_ path: String) throws(LabError) {
        guard var bytes = (try? FilePlace(path: path).read(limit: Self.mostBytes))?.contents else {
            throw LabError("\(path) cannot be read, or is larger than \(Self.mostBytes >> 20) MiB")
        }
        if ZipArchive.isZip(bytes) {
            var budget = Self.mostBytes - size
            let files: [(path: String, content: [UInt8])]
            do {
                files = try ZipArchive.files(in: bytes, fileLimit: budget, budget: &budget).map {
                    ($0.path, try $0.content.get())
                }
            } catch { throw LabError("\(path): \(error)") }
            for file in files { try add(file.path, file.content) }
        } else {
            if Gzip.isGzip(bytes) {
                do { bytes = try Gzip.expand(bytes, limit: Self.mostBytes) } catch {
                    throw error == .tooLarge
                        ? Self.tooLarge : LabError("\(path) is damaged or incomplete; get it again")
                }
            }
            let tar = TarArchive.read(bytes)
            guard !tar.isNoArchive, !tar.isTruncated, !bytes.isEmpty else {
                throw LabError(
                    "\(path) is no whole archive; name a folder, a .zip, a .tar or a .tar.gz")
            }
            try take(tar.archive)
        }
        dropCommonFolder()
    }

    private mutating func take(_ tar: TarArchive) throws(LabError) {
        var longName: String?
        for member in tar.members {
            let name = longName.take() ?? member.name
            switch member.kind {
            case .file: try add(name, member.content)
            // Remember a long file name for the next member. GNU tar (type `L`) and POSIX tar (type
            // `x`) store a long file name in an extra member before the file.
            case .unknown(UInt8(ascii: "L")):
                longName = TextFile.lossyText(Array(member.content.prefix { $0 != 0 }))
            case .unknown(UInt8(ascii: "x")):
                longName =
                    String(decoding: member.content, as: UTF8.self).splitOnce(" path=")?.1
                    .splitOnce("\n")?.0
            case .directory, .unknown(UInt8(ascii: "g")): break
            case .link, .unknown: omissions.append("\(name) is no regular file")
            }
        }
    }

    private mutating func add(_ name: String, _ bytes: [UInt8]) throws(LabError) {
        let parts = name.split(separator: "/").filter { $0 != "." }
        if parts.contains(".git") || StrayFiles.includes(name) { return }
        guard !name.hasLostBytes else {
            throw LabError(
                "the archive has a name that is not UTF-8: \(name.withoutControlCharacters). "
                    + "Unpack it on the computer that made it, and add the folder")
        }
        let path = parts.joined(separator: "/")
        guard SafeFolder.isInside(path), !name.hasPrefix("/") else {
            return omissions.append("\(name) lies outside the course")
        }
        size += bytes.count
        guard size <= Self.mostBytes, files.count < LabFolder.mostFiles / 2 else {
            throw Self.tooLarge
        }
        files.append((path, bytes))
    }

    /// If all files of an archive are in one top folder, removes that folder from their paths.
    private mutating func dropCommonFolder() {
        guard let top = files.first?.path.splitOnce("/")?.0, top != "labs",
            files.allSatisfy({ $0.path.hasPrefix(top + "/") })
        else { return }
        files = files.map { (String($0.path.dropFirst(top.count + 1)), $0.bytes) }
    }

    private static let tooLarge = LabError(
        "a course may have \(LabFolder.mostFiles / 2) files and \(mostBytes >> 20) MiB")
}
