/// Helper functions that are available only to expressions that produce patches.
///
/// Upstream: kubernetes apiserver/pkg/cel/library/jsonpatch.go.
extension FunctionTable {
    package mutating func addPatches() {
        // Escapes a key for a JSON pointer: RFC 6901, section 3.
        add("jsonpatch.escapeKey", [.string], .string) { arguments, budget throws(CELError) in
            let key = arguments[0].string ?? ""
            try budget.spend(reading: key.utf8.count)
            return .string(
                key.map { $0 == "~" ? "~0" : $0 == "/" ? "~1" : String($0) }.joined())
        }
    }
}
