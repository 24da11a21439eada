import FoundationEssentials
import UserFiles

/// Recognizes the files that Kubarium writes while a teacher runs a class. These files hold the
/// teacher's key and the learners' work, so they must not be copied into a course.
package enum ClassFiles {
    /// The members that distinguish `class.json` from other JSON files.
    private struct Record: Decodable {
        struct Seat: Decodable {}

        let key: String
        let code: String
        let seats: [Seat]
    }

    /// The folders that Kubarium creates for a class, next to `class.json`.
    private static let folders = ["attempts", "hand-ins", "learners", "moments", "stumbles"]

    /// Whether the folder `path` holds the files of a class.
    package static func isClass(_ path: String) -> Bool {
        ["class.json", "learners"].contains {
            RealFile("\(path)/\($0)").exists
        }
    }

    /// Whether `folder` holds the hand-ins that a class has collected. `class.json` may be missing
    /// until the class restarts, so a sibling folder `learners` also identifies a class.
    package static func areHandIns(_ folder: String) -> Bool {
        if RealFile(folder + "/../class.json").exists { return true }
        let seats = folder + "/../learners"
        return RealFile(RealFile(folder).absolutePath).name == "hand-ins"
            && (RealFile(seats).names ?? []).contains {
                RealFile("\(seats)/\($0)/progress.json").exists
            }
    }

    /// Whether `bytes` are the content of a class's `class.json`. This also detects a renamed copy.
    package static func isRecord(_ bytes: [UInt8]) -> Bool {
        bytes.first == UInt8(ascii: "{")
            && (try? JSONDecoder().decode(Record.self, from: Data(bytes))) != nil
    }

    /// Whether the file `path` belongs to the class whose `class.json` is at `record`.
    package static func includes(_ path: String, record: String) -> Bool {
        let folder = record.lastIndex(of: "/").map { String(record[...$0]) } ?? ""
        return path == record || folders.contains { path.hasPrefix(folder + $0 + "/") }
    }
}
