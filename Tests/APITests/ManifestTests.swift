import API
import TestSupport
import Testing

@Suite("Manifest", .contained)
struct ManifestTests {
    private func names(_ text: String) -> [String] {
        Manifest.partial(text).documents.map { $0.value["k"].string ?? "" }
    }

    @Test(
        "a document separator may be followed by white space and a comment",
        arguments: ["---", "--- # the address", "---# x", "---\t", "--- \r"])
    func separators(_ separator: String) {
        #expect(names("k: a\n\(separator)\nk: b\n") == ["a", "b"])
        #expect(names("--- # head\nk: a\n\(separator)\nk: b\n") == ["a", "b"])
    }

    @Test(
        "text after `---` on the same line is refused, together with the preceding document",
        arguments: [
            ("--- foo", "foo"), ("---- ", "-"), ("--- |", "|"), ("--- {k: c} ", "{k: c}"),
        ])
    func badSeparators(_ line: String, _ shown: String) {
        let (documents, failure) = Manifest.partial("k: a\n---\nk: b\n\(line)\nk: c\n")
        #expect(documents.map(\.value) == [["k": "a"]])
        #expect(failure?.description == "invalid Yaml document separator: \(shown)")
    }

    @Test("a manifest may mix JSON with YAML, and JSON may use YAML's looser syntax")
    func mixed() {
        #expect(names(#"{"k": "a"}{"k": "b"}"#) == ["a", "b"])
        #expect(names("{\"k\": \"a\"}\n--- # and\nk: b\n---\n{\"k\": \"c\"}\n") == ["a", "b", "c"])
        #expect(names(#"{"k": "a",}"#) == ["a"])
        #expect(names("{k: a}") == ["a"])
        #expect(
            Manifest.partial(#"{"k": "a" "m": 1}"#).failure?.description
                == #"json: offset 11: invalid character '"' after object key:value pair"#)
        #expect(Manifest.partial(#"{"k": "a""#).failure?.description == "unexpected EOF")
    }

    @Test(
        "a block scalar ends with a newline even if the file has no final newline",
        arguments: [
            ("|", "hello\n"), ("|-", "hello"), ("|+", "hello\n"), (">", "hello\n"),
            (">-", "hello"), (">+", "hello\n"),
        ])
    func lastLine(_ header: String, _ value: String) throws {
        let text = "x: \(header)\n  hello"
        #expect(try Manifest.documents(text) == [["x": .string(value)]])
        #expect(try Manifest.documents(text + "\n") == [["x": .string(value)]])
    }

    @Test("a whole number in JSON is an integer, even if written as 80.0 or 8e1")
    func numbers() throws {
        let text = #"{"a": 80.0, "b": 8e1, "c": [-0.0], "d": 80.5, "e": 1e20}"#
        #expect(
            try Manifest.documents(text)
                == [["a": 80, "b": 80, "c": [0], "d": 80.5, "e": 1e20]])
    }

    @Test("a file may be in UTF-16, or begin with a byte-order mark")
    func encodings() throws {
        let text = "k: grüß\r\nm: 价格\r\n"
        let units = text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
        let expected: [Value] = [["k": "grüß", "m": "价格"]]
        #expect(try Manifest.documents([0xFF, 0xFE] + units) == expected)
        #expect(try Manifest.documents([0xEF, 0xBB, 0xBF] + Array(text.utf8)) == expected)
    }

    @Test("line numbers in errors include a separator on the file's first line")
    func lines() {
        #expect(
            Manifest.partial("---\na: b: c\n").failure?.description.contains("line 2:") == true)
        #expect(
            Manifest.partial("a: 1\n---\na: b: c\n").failure?.description.contains("line") == false)
    }
}
