import UserFiles

/// The SQLite header fields that identify the program that wrote a database.
///
/// ```
/// 0   "SQLite format 3\0"      60  user_version      68  application_id
/// ```
/// The fields are read directly from the file, because SQLite would roll back another program's unfinished transaction
/// as soon as it opens the database.
///
/// Source: SQLite, Database File Format, §1.3.
struct SQLiteHeader {
    /// The letters `e4cd`.
    static let applicationID: UInt32 = 1_697_932_132
    private static let magic = Array("SQLite format 3\0".utf8)

    private var version: UInt32
    private var applicationID: UInt32

    /// Nil if the file has no SQLite header. SQLite then reports the problem itself.
    init?(of path: String) {
        guard let bytes = try? ThisComputer.current.read(72, of: RealFile(path)), bytes.count == 72,
            bytes.starts(with: Self.magic)
        else { return nil }
        func number(at offset: Int) -> UInt32 {
            bytes[offset..<offset + 4].reduce(0) { $0 << 8 | UInt32($1) }
        }
        version = number(at: 60)
        applicationID = number(at: 68)
    }

    /// - Throws: `.disk` unless this program wrote the database, in the layout `version`.
    func check(_ version: Int) throws(EtcdError) {
        guard applicationID == Self.applicationID, Int(self.version) == version else {
            throw .disk("etcd.db was not written by this version of the program")
        }
    }
}
