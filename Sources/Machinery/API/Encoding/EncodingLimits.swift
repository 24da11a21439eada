/// Limits that keep hostile input from exhausting the simulation's single thread.
enum EncodingLimits {
    /// The maximum nesting depth in JSON, YAML and protobuf. Go's JSON decoder stops at 10,000.
    static let depthMax = 500
    /// For an object with at most this many members, a linear search is faster than a hash table.
    static let memberWalkMax = 24
    /// The most nodes that a YAML document may expand to through aliases. This stops YAML bombs.
    static let yamlNodesMax = 1_000_000
}
