import FoundationEssentials

/// The earlier contents of the files that `FileKeeper` has removed or replaced.
///
/// Each entry is one private file, whose name is a sequence number:
/// ```
/// kubarium-trash 1 NUL /home/ann/w/notes.txt NUL 644 NUL rm notes.txt NUL the content
/// ```
/// If the trash exceeds a limit, the oldest entries are removed. If a folder is not writable, the next one is used.
package struct Trash: Sendable {
    /// How much a trash holds.
    package struct Limits: Sendable {
        /// The maximum total size in bytes.
        package var bytes = 256 << 20
        package var entries = 10_000

        package init() {}
    }

    /// One earlier version of a file.
    package struct Entry: Hashable, Sendable {
        package let number: Int
        /// Where the file was; absolute.
        package let path: String
        package let mode: UInt32
        /// The command that removed or replaced the file.
        package let cause: String
        /// The size of the content in bytes.
        package let size: Int
        fileprivate let folder: PrivateFolder
    }

    private static let magic = "kubarium-trash 1"
    /// The maximum size of an entry's header, which holds a cause and a path of up to 4096 bytes.
    private static let headBytes = 5000
    /// The length at which a cause is cut.
    private static let causeBytes = 200

    private let folders: [PrivateFolder]
    private let limits: Limits

    package init(folders: [String], limits: Limits = Limits()) {
        self.folders = folders.map { PrivateFolder($0) }
        self.limits = limits
    }

    /// The trash in the state folder, with a temporary folder as the fallback.
    package static var standard: Trash {
        let environment = ProcessInfo.processInfo.environment
        let state = StateFolder.path(environment: environment).map { $0 + "/trash" }
        return Trash(folders: (state.map { [$0] } ?? []) + [StateFolder.temporary("trash")])
    }

    /// The folders that the trash may use.
    package var paths: [String] { folders.map(\.path) }

    /// The entries, oldest first.
    ///
    /// Several state folders share one temporary folder, so two entries may have the same number. The entry in the
    /// later folder is then renumbered permanently.
    package var entries: [Entry] {
        let all = folders.filter(\.isOwn).flatMap { folder in
            Self.numbers(in: folder).compactMap { Self.entry($0, in: folder) }
        }
        var taken: Set<Int> = []
        var last = all.map(\.number).max() ?? 0
        return all.map { entry in
            let name = String(entry.number)
            guard !taken.insert(entry.number).inserted, let bytes = try? entry.folder.read(name),
                let number = try? entry.folder.add(bytes, from: last + 1, name: { String($0) })
            else { return entry }
            try? entry.folder.place(name).remove()
            last = number
            return Self.entry(number, in: entry.folder) ?? entry
        }.sorted { $0.number < $1.number }
    }

    /// The content that `entry` stands for.
    package func contents(of entry: Entry) throws(FileProblem) -> [UInt8] {
        guard let bytes = try entry.folder.read(String(entry.number)) else { throw .absent }
        return bytes.suffix(entry.size)
    }

    private static func numbers(in folder: PrivateFolder) -> [Int] {
        folder.names.compactMap { Int($0) }.sorted()
    }

    private static func entry(_ number: Int, in folder: PrivateFolder) -> Entry? {
        guard let place = try? folder.place(String(number)), let status = place.status,
            let head = try? place.head(headBytes)
        else { return nil }
        let parts = head.split(separator: 0, maxSplits: 4, omittingEmptySubsequences: false)
        let texts = parts.prefix(4).map { String(decoding: $0, as: UTF8.self) }
        guard parts.count == 5, texts[0] == magic, let mode = UInt32(texts[2], radix: 8) else {
            return nil
        }
        return Entry(
            number: number, path: texts[1], mode: mode, cause: texts[3],
            size: status.size - parts[4].startIndex, folder: folder)
    }

    /// The entries that one command adds. A batch lists the trash only once, to save time.
    struct Batch {
        private let trash: Trash
        private let cause: String
        private var stocks: [PrivateFolder: Stock] = [:]
        /// The numbers of the first and the last entry that this batch has added.
        private(set) var numbers: ClosedRange<Int>?
        private lazy var lastNumber = trash.folders.flatMap(Trash.numbers).max() ?? 0

        var limits: Limits { trash.limits }

        init(_ trash: Trash, cause: String) {
            let shortened = cause.utf8.filter { $0 != 0 }.prefix(Trash.causeBytes)
            self.trash = trash
            self.cause = String(decoding: shortened, as: UTF8.self)
        }

        /// - Throws: `.tooBig` if this batch's own entries would exceed the trash's limits.
        mutating func add(_ file: FilePlace.File, from path: String) throws(FileProblem) {
            let head = [Trash.magic, path, String(file.mode, radix: 8), cause]
            let bytes = head.flatMap { $0.utf8 + [0] } + file.contents
            var first: FileProblem?
            for folder in trash.folders {
                do { return try add(bytes, to: folder) } catch {
                    if error == .tooBig { throw error }
                    first = first ?? error
                }
            }
            throw first ?? .absent
        }

        private mutating func add(_ bytes: [UInt8], to folder: PrivateFolder) throws(FileProblem) {
            try folder.make()
            guard folder.isOwn else { throw .denied() }
            var stock = stocks.removeValue(forKey: folder) ?? Stock(folder)
            defer { stocks[folder] = stock }
            guard stock.own.bytes + bytes.count <= limits.bytes, stock.own.count < limits.entries
            else { throw .tooBig }
            lastNumber = try folder.add(bytes, from: lastNumber + 1) { String($0) }
            numbers = (numbers?.lowerBound ?? lastNumber)...lastNumber
            stock.own = (stock.own.count + 1, stock.own.bytes + bytes.count)
            stock.dropOldest(in: folder, downTo: limits)
        }
    }

    /// The contents of one trash folder: the entries of earlier commands, and this batch's totals.
    private struct Stock {
        var own = (count: 0, bytes: 0)
        private var older: ArraySlice<(number: Int, bytes: Int)>
        private var olderBytes: Int

        init(_ folder: PrivateFolder) {
            older =
                Trash.numbers(in: folder).map {
                    ($0, RealFile("\(folder.path)/\($0)").status?.size ?? 0)
                }[...]
            olderBytes = older.reduce(0) { $0 + $1.bytes }
        }

        mutating func dropOldest(in folder: PrivateFolder, downTo limits: Limits) {
            while olderBytes + own.bytes > limits.bytes || older.count + own.count > limits.entries,
                let oldest = older.popFirst()
            {
                try? folder.place(String(oldest.number)).remove()
                olderBytes -= oldest.bytes
            }
        }
    }
}
