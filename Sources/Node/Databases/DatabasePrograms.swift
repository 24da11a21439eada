package import Machine

/// The programs of this module.
package enum DatabasePrograms {
    /// Each program with its name.
    package static let all: [(String, any Program)] =
        [
            ("mysqld", SQLServer(dialect: .mySQL)), ("postgres", SQLServer(dialect: .postgres)),
            ("mongod", MongoServer()), ("mongosh", MongoShell()), ("memcached", Memcached()),
            ("rabbitmq-server", RabbitMQ()),
        ] + named(["mysql", "mysqladmin", "mysqldump"], MySQLClient())
        + named(["psql", "pg_isready", "pg_dump"], PostgresClient())
        + named(RabbitMQClient.names, RabbitMQClient())

    private static func named(_ names: [String], _ program: any Program) -> [(String, any Program)]
    { names.map { ($0, program) } }
}
