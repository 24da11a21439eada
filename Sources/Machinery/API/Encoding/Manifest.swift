import Encoding
import FoundationEssentials

/// A manifest file: one or several objects in YAML or JSON, as `kubectl -f` reads them.
///
/// ```
///   apiVersion: v1 ...             YAML, up to the next separator
///   --- # the address              a separator; only white space or a comment may follow `---`
///   {"apiVersion": "v1", ...}      JSON; several objects need no separator
/// ```
/// A file that begins with `{` is read as JSON up to the first value that is not valid JSON. The
/// rest is read as YAML, which also accepts JSON with a trailing comma.
///
/// Upstream: kubernetes apimachinery/pkg/util/yaml/decoder.go.
package enum Manifest {
    /// One object and where its text begins.
    package struct Document {
        package var value: Value
        /// The line number within the whole text, starting at 1.
        package var line: Int
    }

    /// Why a manifest cannot be read.
    package struct Failure: Error, Hashable, CustomStringConvertible {
        /// The text that kubectl prints after `error parsing FILE: `.
        package var description: String

        package init(_ description: String) { self.description = description }
    }

    /// The objects of a manifest; empty documents are skipped.
    package static func documents(_ text: String) throws(Failure) -> [Value] {
        try located(text).map(\.value)
    }

    /// The objects of a manifest given as the bytes of a file.
    package static func documents(_ bytes: [UInt8]) throws(Failure) -> [Value] {
        try documents(text(of: bytes))
    }

    /// The text of a file as kubectl and Go's YAML parser read it: UTF-16 if it begins with that
    /// byte-order mark, and otherwise UTF-8.
    ///
    /// Upstream: cli-runtime pkg/resource/visitor.go `FileVisitor.Visit`.
    package static func text(of bytes: [UInt8]) -> String {
        let utf16 = TextFile.hasUTF16Mark(bytes) ? TextFile.decode(bytes, encoding: .utf16) : nil
        return utf16 ?? TextFile.lossyText(bytes)
    }

    /// Returns the objects of a manifest with their line numbers. Throws at the first invalid document.
    package static func located(_ text: String) throws(Failure) -> [Document] {
        let (documents, failure) = partial(text)
        if let failure { throw failure }
        return documents
    }

    /// The objects before the first parse error, and that error. kubectl processes those objects
    /// before it reports the error.
    package static func partial(_ text: String) -> (documents: [Document], failure: Failure?) {
        var documents: [Document] = []
        do throws(Failure) {
            try read(Array(text.utf8), into: &documents)
        } catch {
            return (documents, error)
        }
        return (documents, nil)
    }

    private static func read(_ bytes: [UInt8], into documents: inout [Document]) throws(Failure) {
        guard bytes.first(where: { !isSpace($0) }) == UInt8(ascii: "{") else {
            return try readYAML(bytes, at: 0, into: &documents)
        }
        let (position, complaint) = try readJSON(bytes, into: &documents)
        guard let complaint else { return }
        let count = documents.count
        do throws(Failure) { try readYAML(bytes, at: position, into: &documents) } catch {
            throw documents.count == count ? complaint : error
        }
    }

    // MARK: - YAML

    /// Reads the text after `position`, section by section.
    private static func readYAML(
        _ bytes: [UInt8], at position: Int, into documents: inout [Document]
    ) throws(Failure) {
        let isLineEnd = { (byte: UInt8) in byte == UInt8(ascii: "\n") }
        let firstLine = bytes[..<position].count(where: isLineEnd) + 1
        var section: [UInt8] = []
        var start = firstLine
        var lines = bytes[position...].split(
            omittingEmptySubsequences: false, whereSeparator: isLineEnd)
        if lines.last?.isEmpty == true { lines.removeLast() }
        for (index, line) in lines.enumerated() {
            if try isSeparator(line), !section.isEmpty {
                try readYAML(section, from: start, into: &documents)
                section = []
                start = firstLine + index + 1
            } else {
                // Add a newline even after the last line, because a block scalar needs it.
                section += line
                section.append(UInt8(ascii: "\n"))
            }
        }
        try readYAML(section, from: start, into: &documents)
    }

    /// Reads one section. The parser numbers the lines of each section starting at 1.
    private static func readYAML(
        _ section: [UInt8], from line: Int, into documents: inout [Document]
    ) throws(Failure) {
        do throws(YAMLError) {
            let value = try YAMLParser.parse(String(decoding: section, as: UTF8.self))
            if !value.isNull { documents.append(Document(value: value, line: line)) }
        } catch {
            let prefix = error.message.hasPrefix("json: ") ? "" : "yaml: "
            throw Failure("error converting YAML to JSON: " + prefix + error.message)
        }
    }

    /// Whether `line` separates two documents.
    ///
    /// - Throws: If text follows the `---`. YAML allows that, but kubectl does not.
    private static func isSeparator(_ line: ArraySlice<UInt8>) throws(Failure) -> Bool {
        guard line.starts(with: "---".utf8) else { return false }
        let rest = line.dropFirst(3).drop(while: isSpace)
        if rest.isEmpty || rest.first == UInt8(ascii: "#") { return true }
        let end = rest.lastIndex { !isSpace($0) } ?? rest.startIndex
        throw Failure(
            "invalid Yaml document separator: \(String(decoding: rest[...end], as: UTF8.self))")
    }

    // MARK: - JSON

    /// Reads values one by one, up to the end or the first invalid JSON.
    private static func readJSON(
        _ bytes: [UInt8], into documents: inout [Document]
    ) throws(Failure) -> (position: Int, complaint: Failure?) {
        var position = 0
        while let next = bytes[position...].firstIndex(where: { !isSpace($0) }) {
            do throws(JSONError) {
                let (value, length) = try JSONParser.prefix(of: Array(bytes[next...]))
                let line = bytes[..<next].count { $0 == UInt8(ascii: "\n") } + 1
                if !value.isNull {
                    documents.append(Document(value: value.withWholeNumbers, line: line))
                }
                position = next + length
            } catch {
                if error.message == "unexpected end of JSON input" {
                    throw Failure("unexpected EOF")
                }
                let text = "json: offset \(next + error.offset + 1): \(error.message)"
                return (position, Failure(text))
            }
        }
        return (position, nil)
    }

    private static func isSpace(_ byte: UInt8) -> Bool {
        byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09
    }
}

extension Value {
    /// The tree after a round trip through a Go client: `80.0` and `8e1` become `80`.
    fileprivate var withWholeNumbers: Value {
        switch self {
        case .double(let number): GoNumber.reread(number)
        case .array(let items): .array(items.map(\.withWholeNumbers))
        case .object(let object):
            .object(Object(uniqueMembers: object.map { ($0.name, $0.value.withWholeNumbers) }))
        default: self
        }
    }
}
