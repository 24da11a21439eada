/// Versions of software: `semver("1.10.0").isGreaterThan(semver("1.9.3"))`.
///
/// Upstream: kubernetes apiserver/pkg/cel/library/semverlib.go.
extension FunctionTable {
    mutating func addVersions() {
        let type = CELType.opaque(SemanticVersion.typeName)
        // If the second argument is true, `v1.2` is normalized to `1.2.0`.
        for parameters in [[.string], [.string, .bool]] as [[CELType]] {
            add("semver", parameters, type) { arguments, _ throws(CELError) in
                guard let version = Self.version(arguments) else {
                    throw CELError("invalid semantic version: \(arguments[0].string ?? "")")
                }
                return .opaque(version)
            }
            add("isSemver", parameters, .bool) { arguments, _ throws(CELError) in
                .bool(Self.version(arguments) != nil)
            }
        }
        for (position, name) in ["major", "minor", "patch"].enumerated() {
            addMember(name, [type], .int) { arguments, _ throws(CELError) in
                .int(try SemanticVersion(arguments[0]).numbers[position])
            }
        }
        let comparisons: [(String, CELType, @Sendable (Int) -> CELValue)] = [
            ("isLessThan", .bool, { .bool($0 < 0) }), ("isGreaterThan", .bool, { .bool($0 > 0) }),
            ("compareTo", .int, { .int(Int64($0)) }),
        ]
        for (name, result, body) in comparisons {
            addMember(name, [type, type], result) { pair, _ throws(CELError) in
                body(try SemanticVersion(pair[0]).compared(to: try SemanticVersion(pair[1])))
            }
        }
    }

    private static func version(_ arguments: [CELValue]) -> SemanticVersion? {
        SemanticVersion(
            arguments[0].string ?? "", isLenient: arguments.count > 1 && arguments[1].bool == true)
    }
}

/// `1.2.3-beta.1+build`: major, minor and patch numbers, and pre-release identifiers.
///
/// Source: Semantic Versioning 2.0.0 §§ 2, 9 to 11.
private struct SemanticVersion: CELOpaque, Equatable {
    static let typeName = "kubernetes.Semver"
    /// Major, minor, patch.
    let numbers: [Int64]
    /// Empty for a release.
    let preRelease: [Substring]

    init?(_ text: String, isLenient: Bool) {
        var text = text[...]
        if isLenient, text.first == "v" { text.removeFirst() }
        let builds = text.split(separator: "+", maxSplits: 1, omittingEmptySubsequences: false)
        let halves = (builds.first ?? "").split(
            separator: "-", maxSplits: 1, omittingEmptySubsequences: false)
        var parts = (halves.first ?? "").split(separator: ".", omittingEmptySubsequences: false)
        while isLenient, parts.count < 3 { parts.append("0") }
        let numbers = parts.compactMap { Self.number($0, isLenient: isLenient) }
        guard parts.count == 3, numbers.count == 3 else { return nil }
        self.numbers = numbers
        /// The part after the first separator, split at its dots.
        func rest(_ parts: [Substring]) -> [Substring] {
            parts.dropFirst().first?.split(separator: ".", omittingEmptySubsequences: false) ?? []
        }
        preRelease = rest(halves)
        let build = rest(builds)
        guard (preRelease + build).allSatisfy(Self.isIdentifier),
            preRelease.allSatisfy({ !Self.isNumeric($0) || Self.number($0) != nil })
        else { return nil }
    }

    private static func isNumeric(_ text: Substring) -> Bool {
        text.utf8.allSatisfy { (0x30...0x39).contains($0) }
    }

    private static func isIdentifier(_ text: Substring) -> Bool {
        !text.isEmpty && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    }

    /// Parses a number. Leading zeros are allowed only if `isLenient`.
    private static func number(_ text: Substring, isLenient: Bool = false) -> Int64? {
        guard !text.isEmpty, isNumeric(text), isLenient || text == "0" || text.first != "0" else {
            return nil
        }
        return Int64(text)
    }

    /// -1, 0 or 1. A release sorts after its pre-releases; numbers sort before words.
    func compared(to other: SemanticVersion) -> Int {
        for (own, others) in zip(numbers, other.numbers) where own != others {
            return own < others ? -1 : 1
        }
        if preRelease.isEmpty || other.preRelease.isEmpty {
            return preRelease.isEmpty == other.preRelease.isEmpty ? 0 : preRelease.isEmpty ? 1 : -1
        }
        for (own, others) in zip(preRelease, other.preRelease) where own != others {
            switch (Int64(own), Int64(others)) {
            case (let own?, let others?): return own < others ? -1 : 1
            case (_?, nil): return -1
            case (nil, _?): return 1
            case (nil, nil): return own < others ? -1 : 1
            }
        }
        let count = preRelease.count
        let others = other.preRelease.count
        return count == others ? 0 : count < others ? -1 : 1
    }
}
