import API
import Encoding
package import Simulation

/// The functions that Helm charts use in addition to Go's built-in ones. Helm adds `lookup` and certificate functions.
///
/// Upstream: Masterminds/sprig; helm pkg/engine funcs.go.
/// Charts may mention `fromToml` and the password hashing and encryption functions, but a call to one of them is
/// refused by name. A time zone other than UTC is also refused.
package struct Sprig {
    typealias Function = TemplateFunction

    /// The functions by name.
    package internal(set) var all: [String: TemplateFunction] = [:]

    /// Dates and random strings come from `simulation`.
    package init(_ simulation: Simulation) {
        addControl()
        addStrings()
        addWords()
        addPatterns()
        addEncodings()
        addPaths()
        addNumbers()
        addLists()
        addMaps()
        addDates(simulation)
        addRandom(simulation.secretRandom("sprig"))
        for name in [
            "bcrypt", "htpasswd", "derivePassword", "encryptAES", "decryptAES", "fromToml",
            "genCAWithKey", "genSelfSignedCertWithKey", "genSignedCertWithKey",
        ] {
            all[name] = Function(0, orMore: true) { _ in
                throw TemplateError("the function \(name) is not supported by Kubarium")
            }
        }
        // The `must...` variants are aliases, because in Kubarium the plain functions also fail on an error.
        let checked = """
            Append Push Prepend First Rest Last Initial Reverse Uniq Without Has Slice Chunk Compact Merge MergeOverwrite DeepCopy ToJson ToPrettyJson ToRawJson
            ToYaml ToToml RegexMatch RegexFindAll RegexFind RegexReplaceAll RegexReplaceAllLiteral RegexSplit DateModify ToDate
            """
        for name in checked.split(whereSeparator: \.isWhitespace) {
            let plain = name.prefix(1).lowercased() + name.dropFirst()
            all["must" + name] = all[plain] ?? Function.standard[plain]
        }
        for (old, new) in [
            "date_in_zone": "dateInZone", "date_modify": "dateModify",
            "must_date_modify": "dateModify", "trimall": "trimAll", "biggest": "max",
        ] { all[old] = all[new] }
    }

    private mutating func addControl() {
        all["include"] = .text(2) { try $0.run.include($0.text(0), $0[1]) }
        all["tpl"] = .text(2) {
            try $0.run.set.add($0.text(0), as: "gotpl")
            return try $0.run.include("gotpl", $0[1]).replacing("<no value>", with: "")
        }
        all["required"] = Function(2) {
            if $0[1].isNil || $0[1].text == "" {
                throw TemplateError(try $0.text(0), kind: .demand)
            }
            return $0[1]
        }
        all["fail"] = Function(1) { throw TemplateError(try $0.text(0), kind: .demand) }
        all["hello"] = .text(0) { _ in "Hello!" }
        // By default, Helm does not resolve names.
        all["getHostByName"] = .text(1) { _ in "" }
        all["default"] = Function(1, orMore: true) {
            $0.values.count > 1 && $0[1].isTrue ? $0[1] : $0[0]
        }
        all["empty"] = Function(1) { .bool(!$0[0].isTrue) }
        all["coalesce"] = Function(0, orMore: true) {
            $0.values.first(where: \.isTrue) ?? Datum.none
        }
        all["all"] = Function(0, orMore: true) { .bool($0.values.allSatisfy(\.isTrue)) }
        all["any"] = Function(0, orMore: true) { .bool($0.values.contains(where: \.isTrue)) }
        all["ternary"] = Function(3) { $0[try $0.bool(2) ? 0 : 1] }
        all["typeOf"] = .text(1) { $0[0].typeName }
        for name in ["typeIs", "typeIsLike"] {
            all[name] = Function(2) { .bool(try $0.text(0) == $0[1].typeName) }
        }
        all["kindOf"] = .text(1) { $0[0].kind }
        all["kindIs"] = Function(2) { .bool(try $0.text(0) == $0[1].kind) }
        all["deepEqual"] = Function(2) { .bool(try $0[0].isSame(as: $0[1])) }
        all["semverCompare"] = Function(2) {
            guard let holds = try Self.version($0.text(1)).satisfies($0.text(0)) else {
                throw TemplateError("improper constraint: \(try $0.text(0))")
            }
            return .bool(holds)
        }
        all["semver"] = Function(1) { call in
            let version = try Self.version(call.text(0))
            let object = TemplateObject("*semver.Version", text: version.text)
            for (name, number) in zip(["Major", "Minor", "Patch"], version.core) {
                object.fields[name] = .int64(number)
            }
            for (name, text) in [
                ("Prerelease", version.prerelease), ("Metadata", version.metadata),
                ("String", version.text), ("Original", try call.text(0)),
            ] { object.fields[name] = .string(text) }
            object.methods["Compare"] = (
                1, { .int(version.order(try Self.version($0[0].printed()))) }
            )
            for (name, order) in ["LessThan": -1, "Equal": 0, "GreaterThan": 1] {
                object.methods[name] = (
                    1, { .bool(version.order(try Self.version($0[0].printed())) == order) }
                )
            }
            return .object(object)
        }
    }

    private static func version(_ text: String) throws -> SemanticVersion {
        guard let version = SemanticVersion(text) else {
            throw TemplateError("invalid semantic version")
        }
        return version
    }

    private mutating func addRandom(_ random: RandomStream) {
        let letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
        let digits = "0123456789"
        let printable = (32...126).map { Character(Unicode.Scalar($0 as UInt8)) }
        for (name, signs) in [
            ("randAlphaNum", Array(letters + digits)), ("randAlpha", Array(letters)),
            ("randNumeric", Array(digits)), ("randAscii", printable),
        ] {
            all[name] = .text(1) {
                String(try Self.repeated(" ", $0).map { _ in signs[random.int(in: signs.indices)] })
            }
        }
        all["randBytes"] = .text(1) {
            Base64.encode(random.bytes(try Self.repeated(" ", $0).count))
        }
        all["randInt"] = Function(2) {
            guard try $0.int(0) < $0.int(1) else { throw TemplateError("invalid argument to Intn") }
            return .int(random.int(in: try $0.int(0)..<$0.int(1)))
        }
        all["shuffle"] = .text(1) {
            String(
                try $0.text(0).map { ($0, random.int(in: 0..<1 << 30)) }.sorted { $0.1 < $1.1 }.map(
                    \.0))
        }
        all["uuidv4"] = .text(0) { _ in random.uuid() }
    }
}
