import API
import Encoding

/// Why an edited file was rejected; shown as comments at the top when the file is reopened.
struct EditComplaint {
    var head: String
    /// The invalid fields, one per line.
    var details: [String] = []

    /// The complaint for an object whose fields the server has refused.
    init(invalid info: ResourceInfo, _ details: [String]) {
        head = "\(info.mapping.resourceName) \(info.quotedName) was not valid"
        self.details = details
    }

    /// The complaint for a file that cannot be parsed, or has a kind that is not served.
    init(syntax error: KubectlError) { head = "The edited file had a syntax error: \(error.text)" }

    /// The comment header above the objects in every file.
    static func header(_ complaints: [EditComplaint]) -> String {
        let introduction = """
            # Please edit the object below. Lines beginning with a '#' will be ignored,
            # and an empty file will abort the edit. If an error occurs while saving this file will be
            # reopened with the relevant failures.
            #

            """
        return introduction + complaints.map(\.comment).joined()
    }

    private var comment: String {
        var text = details.isEmpty ? head : head + ":"
        for detail in details { text += "\n* " + detail }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        return lines.map { "# \($0)\n" }.joined() + "#\n"
    }
}

/// The text saved by the editor, without comments.
struct EditedText {
    /// The text without the lines that begin with `#`.
    let text: String

    init(_ bytes: [UInt8]) {
        let lines = TextFile.lines(Formats.text(bytes))
        text = lines.filter { !$0.drop { $0 == " " || $0 == "\t" }.hasPrefix("#") }
            .map { $0 + "\n" }.joined()
    }

    var isEmpty: Bool { text.allSatisfy(\.isWhitespace) }

    /// Whether both texts have the same content. If both can be parsed, key order and quoting are ignored.
    func says(theSameAs other: EditedText) -> Bool {
        if text == other.text { return true }
        guard let mine = try? Formats.documents(Array(text.utf8)),
            let theirs = try? Formats.documents(Array(other.text.utf8))
        else { return false }
        return mine == theirs
    }

    /// An error that kubectl finds without asking the server; nil if there is none.
    var complaint: String? {
        let values: [Value]
        do { values = try Formats.documents(Array(text.utf8)) } catch {
            let prefix = "error converting YAML to JSON: "
            return error.description.hasPrefix(prefix)
                ? String(error.description.dropFirst(prefix.count)) : error.description
        }
        return ManifestReader.complaint(about: values.first ?? .null)
    }
}
