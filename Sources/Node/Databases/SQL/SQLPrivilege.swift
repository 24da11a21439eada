import API

/// One privilege of one user or role, such as SELECT on the table `orders` of the database `shop`.
struct SQLPrivilege: Equatable {
    /// The wildcard that stands for all databases, or for all tables of a database.
    static let every = "*"
    /// Values of `table` for PostgreSQL objects that are not tables.
    static let onDatabase = "(database)"
    static let onSchema = "(schema)"
    static let schemaUsage = "(use of the schema)"
    static let onFutureTables = "(future tables)"

    /// The PostgreSQL role that every user is a member of.
    static let everyone = "public"
    /// The privilege that a table's owner has in PostgreSQL. It includes all other privileges.
    static let owner = "OWNER"

    /// PostgreSQL's USAGE on the sequences of a table's `SERIAL` columns. It is stored as a
    /// privilege on that table.
    static let sequenceUsage = "SEQUENCE USAGE"

    var holder: String
    var privilege: String
    var database: String
    /// The table name in lower case.
    var table: String

    func covers(_ database: String, _ table: String) -> Bool {
        [Self.every, database].contains(self.database)
            && [Self.every, table.lowercased()].contains(self.table)
    }

    var value: Value { Value(texts: [holder, privilege, database, table]) }
}

extension SQLPrivilege {
    init?(_ value: Value) {
        guard let words = value.array?.compactMap(\.string), words.count == 4 else { return nil }
        self.init(holder: words[0], privilege: words[1], database: words[2], table: words[3])
    }
}
