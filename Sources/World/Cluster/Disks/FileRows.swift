import Encoding
import Machine
import Simulation

/// The records of a `FileOverlay` as rows of a `DiskFile`.
///
/// Part 0 describes the path. A file's content follows in blocks, so that appending to a log or
/// changing a page of a database writes only those blocks.
enum FileRows {
    /// The raw values are stored on disk and must not change.
    private enum Kind: UInt64 {
        case absent = 0
        case directory = 1
        case file = 2
        case zeros = 3
        case link = 4
    }

    /// Converts the edits of an overlay to edits of the rows in `store`.
    static func edits(_ changes: [FileOverlay.Edit], in store: String) -> [DiskFile.Edit] {
        changes.flatMap { change -> [DiskFile.Edit] in
            switch change {
            case .dropTree(let path): return [.dropTree(store: store, path: path)]
            case .drop(let path): return [.drop(store: store, name: path)]
            case .set(let path, let record, let earlier):
                let new = blocks(of: record)
                let old = blocks(of: earlier)
                let changed = new.indices.filter { $0 >= old.count || new[$0] != old[$0] }
                let rows =
                    [DiskFile.Row(name: path, part: 0, value: header(of: record))]
                    + changed.map { .init(name: path, part: $0 + 1, value: Array(new[$0])) }
                return rows.map { .set(store: store, $0) }
                    + [.drop(store: store, name: path, from: new.count + 1)]
            }
        }
    }

    private static func blocks(of record: FileRecord?) -> [ArraySlice<UInt8>] {
        guard case .file(let bytes)? = record?.content else { return [] }
        return stride(from: 0, to: bytes.count, by: Defaults.keptBlockBytes).map {
            bytes[$0..<min($0 + Defaults.keptBlockBytes, bytes.count)]
        }
    }

    private static func header(of record: FileRecord) -> [UInt8] {
        let (kind, size, target): (Kind, Int, String) =
            switch record.content {
            case .absent: (.absent, 0, "")
            case .directory: (.directory, 0, "")
            case .file(let bytes): (.file, bytes.count, "")
            case .zeros(let count): (.zeros, count, "")
            case .link(let target): (.link, 0, target)
            }
        var writer = WireWriter()
        writer.uint(1, kind.rawValue)
        writer.int(2, size)
        writer.text(3, target)
        writer.int(4, Int(record.mode))
        writer.int(5, Int(record.user))
        writer.int(6, Int(record.group))
        writer.int(7, record.modified.nanosecondsSinceEpoch)
        return writer.bytes
    }

    /// The records in the sorted rows of one store.
    ///
    /// - Throws: If a part is missing.
    static func records(in rows: [DiskFile.Row]) throws -> [(path: String, record: FileRecord)] {
        var records: [(path: String, record: FileRecord)] = []
        var rest = rows[...]
        while let header = rest.popFirst() {
            let blocks = rest.prefix { $0.part > 0 }
            rest = rest.dropFirst(blocks.count)
            let content = blocks.reduce(into: [UInt8]()) { $0 += $1.value }
            guard header.part == 0, let record = try record(header.value, content) else {
                throw DiskFile.Damage("\(GoText.quoted(header.name)) is not whole")
            }
            records.append((header.name, record))
        }
        return records
    }

    private static func record(_ header: [UInt8], _ content: [UInt8]) throws -> FileRecord? {
        let fields = try WireFields(header[...])
        let size = Int(try fields.int(2))
        var record: FileRecord
        switch Kind(rawValue: try fields.uint(1)) {
        case .absent: record = FileRecord(.absent)
        case .directory: record = FileRecord(.directory)
        case .file where size == content.count: record = FileRecord(.file(content))
        case .zeros: record = FileRecord(.zeros(size))
        case .link: record = FileRecord(.link(try fields.text(3)))
        case .file, nil: return nil
        }
        record.mode = UInt16(truncatingIfNeeded: try fields.int(4))
        record.user = Int32(truncatingIfNeeded: try fields.int(5))
        record.group = Int32(truncatingIfNeeded: try fields.int(6))
        record.modified = SimulatedInstant(nanosecondsSinceEpoch: try fields.int(7))
        return record
    }
}
