import API

/// MySQL (and MariaDB) or PostgreSQL: their defaults and the wording of their errors.
enum SQLDialect: Sendable {
    case mySQL, postgres

    var port: Int { self == .mySQL ? 3306 : 5432 }

    var systemDatabases: [String] {
        self == .mySQL
            ? ["information_schema", "mysql", "performance_schema", "sys"]
            : ["postgres", "template0", "template1"]
    }

    /// An error with MySQL's number and text, or with PostgreSQL's text.
    func error(_ number: String, _ mySQL: String, _ postgres: String? = nil) -> DataError {
        DataError(self == .mySQL ? "ERROR \(number): \(mySQL)" : "ERROR:  \(postgres ?? mySQL)")
    }

    func unsupported(_ what: String) -> DataError {
        error("1235 (42000)", "\(what) is not supported by Kubarium")
    }

    func unknown(database name: String) -> DataError {
        error("1049 (42000)", "Unknown database '\(name)'", "database \"\(name)\" does not exist")
    }

    /// Translates an SQLite error into the error message of this dialect.
    func error(_ failure: SQLSandbox.Failure, in database: String) -> DataError {
        let rules = [
            (
                "no such table: (?:main.)?(.*)",
                error(
                    "1146 (42S02)", "Table '\(database).$1' doesn't exist",
                    "relation \"$1\" does not exist")
            ),
            (
                "table (.*) already exists",
                error("1050 (42S01)", "Table '$1' already exists", "relation \"$1\" already exists")
            ),
            (
                ".*(?:no such column:|no column named) (.*)",
                error(
                    "1054 (42S22)", "Unknown column '$1' in 'field list'",
                    "column \"$1\" does not exist")
            ),
            (
                "UNIQUE.*: (.*)",
                error(
                    "1062 (23000)", "Duplicate entry for key '$1'",
                    "duplicate key value violates unique constraint \"$1\"")
            ),
            (
                #"NOT NULL.*\.(.*)"#,
                error(
                    "1048 (23000)", "Column '$1' cannot be null",
                    "null value in column \"$1\" violates not-null constraint")
            ),
            (
                "near \"(.*)\": syntax",
                error(
                    "1064 (42000)", "You have an error in your SQL syntax near '$1'",
                    "syntax error at or near \"$1\"")
            ),
            ("no such function: (.*)", unsupported("the function $1")),
            ("interrupted|unable to open database file", unsupported("a statement of this size")),
        ]
        for (pattern, error) in rules {
            if let text = (try? LinearPattern(pattern))?.expand(
                error.description, matching: failure.message)
            {
                return DataError(text)
            }
        }
        return error("1105 (HY000)", failure.message)
    }
}
