import API
import Machine

/// An open transaction of one client.
struct SQLTransaction {
    /// The bytes of each database: `old` is from the transaction's first access, and `new` is the current content.
    var images: [String: (old: [UInt8], new: [UInt8])] = [:]
    /// A copy of the users and privileges, saved before the transaction's first DDL statement.
    /// PostgreSQL restores them on a rollback.
    var earlierAccounts: (users: Value, rights: Value)?
    var isReadOnly = false
    /// Whether the transaction keeps reading the snapshot from its first read. This is the
    /// isolation level REPEATABLE READ, MySQL's default.
    var keepsSnapshot = false
    /// After an error, PostgreSQL accepts only the end of the transaction.
    var hasFailed = false
}

extension SQLSession {
    private static let definingWords = ["CREATE", "ALTER", "DROP", "TRUNCATE", "GRANT", "REVOKE"]
    private static let writingWords = ["INSERT", "UPDATE", "DELETE", "REPLACE", "COPY"]

    /// - Throws: MySQL's error if `statement` writes, and the server's options forbid that for this user.
    func checkReadOnlyServer(_ statement: SQLStatement) throws {
        guard dialect == .mySQL, let options,
            (Self.definingWords + Self.writingWords).contains(where: statement.begins)
        else { return }
        let names = isSuperuser ? ["super_read_only"] : ["super_read_only", "read_only"]
        guard let name = names.first(where: options.isOn) else { return }
        throw dialect.error(
            "1290 (HY000)",
            "The MySQL server is running with the --\(name.replacing("_", with: "-")) option so it cannot execute this statement"
        )
    }

    /// Applies the rules of the open transaction before `statement` runs.
    ///
    /// - Throws: The server's error if the transaction has failed, or may not write.
    mutating func prepareTransaction(for statement: SQLStatement) throws {
        guard let open = transaction else { return }
        let words = statement.keywords
        if open.hasFailed, !["COMMIT", "ROLLBACK"].contains(words[0]) {
            throw dialect.error(
                "",
                "current transaction is aborted, commands ignored until end of transaction block")
        }
        let defines = Self.definingWords.contains(words[0])
        let verbs = words[0] == "WITH" ? words : [words[0]]
        if open.isReadOnly, defines || verbs.contains(where: Self.writingWords.contains) {
            throw dialect.error(
                "1792 (25006)", "Cannot execute statement in a READ ONLY transaction.",
                "cannot execute \(words[0]) in a read-only transaction")
        }
        // MySQL commits before these statements, and cannot roll them back.
        if dialect == .mySQL, defines || ["BEGIN", "START", "LOCK"].contains(words[0]) {
            try commit()
        }
        guard dialect == .postgres, defines else { return }
        if let refused = ["CREATE DATABASE", "DROP DATABASE"].first(where: statement.begins) {
            throw dialect.error("", "\(refused) cannot run inside a transaction block")
        }
        let accounts = open.earlierAccounts ?? (users.value, rightsFile.value)
        transaction?.earlierAccounts = accounts
    }

    mutating func begin(_ statement: SQLStatement) {
        let words = statement.keywords
        transaction =
            transaction
            ?? SQLTransaction(
                isReadOnly: words.contains(["READ", "ONLY"]),
                keepsSnapshot: dialect == .mySQL || words.contains("REPEATABLE")
                    || words.contains("SERIALIZABLE"))
    }

    @discardableResult
    mutating func commit() throws -> SQLResult {
        defer { rollBack() }
        if transaction?.hasFailed == true { return SQLResult(isRolledBack: true) }
        let written = (transaction?.images ?? [:]).filter { $1.old != $1.new }.sorted {
            $0.key < $1.key
        }
        guard try written.allSatisfy({ try process.files.read(path($0)) == $1.old }) else {
            throw dialect.error(
                "1213 (40001)",
                "could not serialize access due to concurrent update; two writers in one database are not supported by Kubarium"
            )
        }
        for (name, images) in written { try process.writeOwnFile(path(name), images.new) }
        transaction = nil
        return SQLResult()
    }

    /// Ends the open transaction, if there is one, and undoes its changes.
    mutating func rollBack() {
        if let earlier = transaction?.earlierAccounts {
            try? users.change { $0 = earlier.users }
            try? rightsFile.change { $0 = earlier.rights }
        }
        transaction = nil
    }
}
