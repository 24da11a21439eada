import Encoding

/// Validates names. Each check returns upstream's messages, or an empty list for a valid name.
///
/// Upstream: kubernetes apimachinery/pkg/util/validation/validation.go.
package enum Names {
    /// Validates a DNS subdomain such as `web-1.example`. Most object names have this form.
    package static func dns1123Subdomain(_ name: String) -> [String] {
        tooLong(name, limit: 253) + subdomain(name)
    }

    private static func subdomain(_ name: String) -> [String] {
        unless(
            isSubdomain(name),
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters,"
                + " '-' or '.', and must start and end with an alphanumeric character",
            examples: ["example.com"], pattern: label + "(\\." + label + ")*")
    }

    /// Validates a search domain: a DNS subdomain in which underscores are allowed, except at the end of a label.
    package static func underscoredSubdomain(_ name: String) -> [String] {
        let labels = name.split(separator: ".", omittingEmptySubsequences: false).map { label in
            let rest = label.hasPrefix("_") ? label.dropFirst() : label
            return String(rest.map { $0 == "_" ? "-" : $0 })
        }
        return tooLong(name, limit: 253)
            + unless(
                dns1123Subdomain(labels.joined(separator: ".")).isEmpty,
                "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters,"
                    + " '_', '-' or '.', and must start and end with an alphanumeric character",
                examples: ["example.com"],
                pattern: "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*")
    }

    /// Validates a name without dots, such as the name of a namespace or a container.
    package static func dns1123Label(_ name: String) -> [String] {
        if isLabel(name) { return tooLong(name, limit: 63) }
        // Upstream gives a shorter message if the name is a valid subdomain.
        if dns1123Subdomain(name).isEmpty {
            return tooLong(name, limit: 63) + ["must not contain dots"]
        }
        return tooLong(name, limit: 63)
            + [
                described(
                    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters"
                        + " or '-', and must start and end with an alphanumeric character",
                    examples: ["my-name", "123-abc"], pattern: label)
            ]
    }

    /// Validates a name that has no dots and starts with a letter.
    package static func dns1035Label(_ name: String) -> [String] {
        let startsWithLetter = name.utf8.first.map(isLower) ?? false
        return tooLong(name, limit: 63)
            + unless(
                startsWithLetter && isLabel(name),
                "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start"
                    + " with an alphabetic character, and end with an alphanumeric character",
                examples: ["my-name", "abc-123"], pattern: "[a-z]([-a-z0-9]*[a-z0-9])?")
    }

    /// Validates the key of a label or an annotation, such as `app` or `example.com/app`.
    package static func qualifiedName(_ key: String) -> [String] {
        if key.utf8.count <= 63, isAlphanumericName(key) { return [] }
        let parts = key.parts(between: "/")
        var problems: [String] = []
        if parts.count > 2 {
            let text = described(
                "a qualified name " + alphanumericRule, examples: ["MyName", "my.name", "123-abc"],
                pattern: qualified)
            return [
                text + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"
            ]
        }
        if parts.count == 2 {
            if parts[0].isEmpty {
                problems.append("prefix part must be non-empty")
            } else {
                let found = tooLong(parts[0], limit: 253, unit: "bytes") + subdomain(parts[0])
                problems += found.map { "prefix part " + $0 }
            }
        }
        let name = parts.last ?? ""
        if name.isEmpty {
            problems.append("name part must be non-empty")
        } else if name.utf8.count > 63 {
            problems.append("name part must be no more than 63 bytes")
        }
        if !isAlphanumericName(name) {
            problems.append(
                "name part "
                    + described(
                        alphanumericRule, examples: ["MyName", "my.name", "123-abc"],
                        pattern: qualified))
        }
        return problems
    }

    /// Validates the value of a label. The value may be empty.
    package static func labelValue(_ text: String) -> [String] {
        tooLong(text, limit: 63, unit: "bytes")
            + unless(
                text.isEmpty || isAlphanumericName(text),
                "a valid label must be an empty string or consist of alphanumeric characters, '-',"
                    + " '_' or '.', and must start and end with an alphanumeric character",
                examples: ["MyValue", "my_value", "12345"], pattern: "(" + qualified + ")?")
    }

    /// Validates a key of a ConfigMap or a Secret. Such a key is used as a file name.
    package static func configMapKey(_ key: String) -> [String] {
        var problems = tooLong(key, limit: 253)
        let isGood =
            !key.isEmpty && key.utf8.allSatisfy(isNameCharacter)
        problems += unless(
            isGood,
            "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
            examples: ["key.name", "KEY_NAME", "key-name"], pattern: "[-._a-zA-Z0-9]+")
        if key == "." || key == ".." {
            problems.append("must not be '\(key)'")
        } else if key.hasPrefix("..") {
            problems.append("must not start with '..'")
        }
        return problems
    }

    /// Validates the name of an environment variable. Any printable character except `=` is allowed.
    package static func environmentVariable(_ name: String) -> [String] {
        let isGood = !name.isEmpty && name.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7f && $0 != 0x3d }
        return isGood
            ? []
            : [
                "a valid environment variable name must consist only of printable ASCII characters"
                    + " other than '='"
            ]
    }

    /// Validates the name of an HTTP header.
    package static func httpHeader(_ name: String) -> [String] {
        unless(
            !name.isEmpty && name.utf8.allSatisfy { isAlphanumeric($0) || $0 == dash },
            "a valid HTTP header must consist of alphanumeric characters or '-'",
            examples: ["X-Header-Name"], pattern: "[-A-Za-z0-9]+")
    }

    /// Validates a DNS name that may begin with `*.`, like the hosts of an Ingress.
    package static func wildcardSubdomain(_ name: String) -> [String] {
        guard name.contains("*") else { return dns1123Subdomain(name) }
        return tooLong(name, limit: 253)
            + unless(
                name.hasPrefix("*.") && dns1123Subdomain(String(name.dropFirst(2))).isEmpty,
                "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS"
                    + " subdomain, which must consist of lower case alphanumeric characters, '-' or"
                    + " '.' and end with an alphanumeric character",
                examples: ["*.example.com"], pattern: "\\*\\." + label + "(\\." + label + ")*")
    }

    /// Whether `name` is a C identifier, which is the form that shells accept for variable names.
    package static func isCIdentifier(_ name: String) -> Bool {
        guard let first = name.utf8.first, !isDigit(first) else { return false }
        return name.utf8.allSatisfy { isAlphanumeric($0) || $0 == UInt8(ascii: "_") }
    }

    /// Validates a port name such as `http`. The name may have at most 15 characters.
    package static func portName(_ name: String) -> [String] {
        var problems: [String] = []
        if name.utf8.count > 15 { problems.append("must be no more than 15 characters") }
        let bytes = Array(name.utf8)
        if !bytes.allSatisfy({ isLower($0) || isDigit($0) || $0 == dash }) {
            problems.append(
                "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)")
        }
        if !bytes.contains(where: isLower) {
            problems.append("must contain at least one letter (a-z)")
        }
        if zip(bytes, bytes.dropFirst()).contains(where: { $0 == dash && $1 == dash }) {
            problems.append("must not contain consecutive hyphens")
        }
        if bytes.first == dash || bytes.last == dash {
            problems.append("must not begin or end with a hyphen")
        }
        return problems
    }

    package static func portNumber(_ number: Int) -> [String] {
        (1...65535).contains(number) ? [] : ["must be between 1 and 65535, inclusive"]
    }

    /// Checks that a name is valid as one segment of a URL path. The names of RBAC objects must have this form.
    package static func pathSegment(_ name: String) -> [String] {
        if name == "." || name == ".." { return ["may not be '\(name)'"] }
        let marks: [Unicode.Scalar] = ["/", "%"]
        return marks.filter { name.utf8.contains(UInt8(ascii: $0)) }
            .map { "may not contain '\($0)'" }
    }
}

// MARK: - Alphabets

extension Names {
    private static let dot = UInt8(ascii: ".")
    private static let dash = UInt8(ascii: "-")
    private static let label = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
    private static let qualified = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"
    private static let alphanumericRule =
        "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an"
        + " alphanumeric character"

    private static func isLower(_ byte: UInt8) -> Bool { byte >= 0x61 && byte <= 0x7a }
    private static func isDigit(_ byte: UInt8) -> Bool { byte >= 0x30 && byte <= 0x39 }
    private static func isAlphanumeric(_ byte: UInt8) -> Bool {
        isLower(byte) || (byte >= 0x41 && byte <= 0x5a) || isDigit(byte)
    }

    private static func isLabel(_ text: String) -> Bool {
        isSubdomain(text) && !text.utf8.contains(dot)
    }

    /// Whether `text` consists of dot-separated labels that each start and end with a lowercase letter or a digit.
    private static func isSubdomain(_ text: String) -> Bool {
        var text = text
        var previous = dot
        return text.withUTF8 { bytes in
            for byte in bytes {
                let fits =
                    switch byte {
                    case dot: previous != dot && previous != dash
                    case dash: previous != dot
                    default: isLower(byte) || isDigit(byte)
                    }
                guard fits else { return false }
                previous = byte
            }
            return previous != dot && previous != dash
        }
    }

    private static func isAlphanumericName(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { bytes in
            guard let first = bytes.first, let last = bytes.last else { return false }
            return isAlphanumeric(first) && isAlphanumeric(last)
                && bytes.allSatisfy(isNameCharacter)
        }
    }

    private static func isNameCharacter(_ byte: UInt8) -> Bool {
        isAlphanumeric(byte) || byte == dash || byte == dot || byte == UInt8(ascii: "_")
    }

    /// Checks the length in bytes. As upstream, the message says "bytes" only for some names, such as labels.
    private static func tooLong(
        _ text: String, limit: Int, unit: String = "characters"
    ) -> [String] {
        text.utf8.count > limit ? ["must be no more than \(limit) \(unit)"] : []
    }

    private static func unless(
        _ isGood: Bool, _ rule: @autoclosure () -> String, examples: @autoclosure () -> [String],
        pattern: @autoclosure () -> String
    ) -> [String] {
        isGood ? [] : [described(rule(), examples: examples(), pattern: pattern())]
    }

    /// Formats `rule (e.g. 'a',  or 'b', regex used for validation is 'p')`. The double space matches upstream.
    private static func described(_ rule: String, examples: [String], pattern: String) -> String {
        let list = examples.map { "'\($0)'" }.joined(separator: ",  or ")
        return "\(rule) (e.g. \(list), regex used for validation is '\(pattern)')"
    }
}
