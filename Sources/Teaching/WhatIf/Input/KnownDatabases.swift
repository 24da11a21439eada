import API

/// Recognizes databases and message brokers by their image names and ports.
enum KnownDatabases {
    /// The product names that identify such an image, as in `bitnami/postgresql` or
    /// `team/orders-mysql`.
    private static let words: Set<Substring> = Set(
        """
        activemq artemis cassandra chroma clickhouse cockroach consul couchbase database dragonfly \
        elasticsearch emqx etcd hazelcast ignite jaeger kafka loki meilisearch memcached milvus minio mongo \
        mosquitto mssql mysql nats neo4j nsq opensearch oracle percona pgvector postgis postgres \
        postgresql prometheus pulsar \
        qdrant rabbitmq redis redpanda scylla solr spilo tempo typesense valkey vault weaviate zipkin zookeeper
        """.split(separator: " "))

    /// Words that may follow a database's name, as in `mysql-server` or `redis-stack`.
    private static let editionWords: Set<Substring> = [
        "alpine", "ce", "cluster", "community", "ee", "enterprise", "ha", "master", "oss", "server",
        "stack",
    ]

    /// Known proxies. A name that ends with "proxy" needs no entry.
    private static let proxyWords: Set<Substring> = [
        "envoy", "maxscale", "mcrouter", "nginx", "pgbouncer", "pgcat", "pgpool", "proxysql",
        "router", "socat", "traefik",
    ]

    private static let ports: Set<Int> = [
        1433,  // SQL Server
        1521,  // Oracle
        1883,  // MQTT
        2181,  // ZooKeeper
        2379,  // etcd
        3306,  // MySQL
        4222,  // NATS
        5432,  // PostgreSQL
        5671, 5672,  // AMQP
        5984,  // CouchDB
        6379,  // Redis
        7687,  // Neo4j
        9042,  // Cassandra
        9092,  // Kafka
        9200,  // Elasticsearch
        11211,  // memcached
        26257,  // CockroachDB
        27017,  // MongoDB
        61616,  // ActiveMQ
    ]

    static func hasPort(_ port: Int) -> Bool { ports.contains(port) }

    /// Whether the name of `image` ends with the name of a database or a broker. True for
    /// `team/orders-mysql8:3` and `mssql/server`, but false for `mongo-express` and `kafka-consumer`.
    static func hasImage(_ image: String) -> Bool {
        let name = product(in: image)
        // Also accept any name that ends with "db", such as MariaDB, MongoDB and InfluxDB.
        return words.contains(name) || name.hasSuffix("db")
    }

    /// Whether `image` is a known proxy, which listens on a database's port but keeps no data.
    static func isProxy(_ image: String) -> Bool {
        let name = product(in: image)
        return proxyWords.contains(name) || name.hasSuffix("proxy")
    }

    /// Returns the last word in the name of `image` that is not an edition or a number.
    private static func product(in image: String) -> Substring {
        let path = image.lowercased().prefix { $0 != "@" }.split(separator: "/")
        let parts = path.suffix(2).flatMap { $0.prefix { $0 != ":" }.split { "-_.".contains($0) } }
        let names = parts.map { $0.replacing(/\d+$/, with: "") }
        return names.last { !$0.isEmpty && !editionWords.contains($0) } ?? ""
    }
}
