/// Holds the functions that are defined in terms of other functions, and the names that each dialect supports.
enum Prelude {
    private static let jq = definitions(Embedded.jqPrelude)
    private static let yq = definitions(Embedded.yqPrelude)

    private static func definitions(_ source: String) -> [String: Definition] {
        var parser = FilterParser(source, variables: ["__document"])
        var all = [String: Definition]()
        while let definition = try? parser.definition() { all[definition.signature] = definition }
        return all
    }

    static func definition(_ signature: String, in dialect: JQFilter.Dialect) -> Definition? {
        (dialect == .yq ? yq[signature] : nil) ?? jq[signature]
    }

    /// What `builtins` lists.
    static var signatures: [String] {
        (Array(jq.keys) + Builtins.all.keys + Evaluator.generators).filter {
            $0.first?.isLetter == true
        }.sorted()
    }

    /// - Throws: If programs are not allowed to call `signature`.
    static func check(_ signature: String, in dialect: JQFilter.Dialect) throws {
        let name = signature.prefix { $0 != "/" }
        if dialect == .yq {
            guard yq[signature] != nil || sharedWithYQ.contains(signature[...]) else {
                throw JQStop.unsupported("the operator \(name)")
            }
        } else if jq[signature] == nil, Builtins.all[signature] == nil,
            !Evaluator.generators.contains(signature)
        {
            throw missing.contains(name)
                ? JQStop.unsupported("the function \(name)")
                : JQError("\(signature) is not defined")
        }
    }

    /// The jq functions that are not supported.
    private static let missing = """
        tostream fromstream truncate_stream modulemeta get_search_list get_prog_origin get_jq_origin @base32 @base32d
        gamma lgamma lgamma_r significand frexp modf ldexp scalb scalbln drem remainder nextafter nexttoward fma j0 j1 jn y0 y1 yn
        """.split(whereSeparator: \.isWhitespace)

    /// The functions that have the same meaning in yq.
    private static let sharedWithYQ = """
        select/1 del/1 map/1 map_values/1 not/0 to_entries/0 from_entries/0 with_entries/1 sort/0 sort_by/1 reverse/0 flatten/0 flatten/1
        contains/1 test/1 capture/1 split/1 join/1 trim/0 any/0 all/0 min/0 max/0 tostring/0 tonumber/0 fromjson/0 error/1 setpath/2 delpaths/1
        @base64/0 @base64d/0 @json/0 @tsv/0 length/0
        """.split(whereSeparator: \.isWhitespace)
}
