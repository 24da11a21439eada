import API
import Phrases

extension Puzzle {
    private static let separator = "\n---\n"
    /// The most files that one puzzle may consist of.
    private static let longestChain = 10

    /// Returns `text`, preceded by the text of each file that it `extends`.
    ///
    /// - Parameter read: Returns the text of a file in the puzzle's folder; nil if there is no such file.
    package static func source(of text: String, reading read: (String) -> String?)
        throws(PuzzleError) -> String
    {
        var texts = [text]
        // A mistake in the YAML is reported when the puzzle is parsed.
        while let name = (try? Manifest.documents(texts[0]))?.first["extends"].string {
            guard !name.contains("/"), let base = read(name) else {
                throw PuzzleError(
                    Phrase("extends names \(name), which is no file beside the puzzle"))
            }
            guard texts.count < longestChain else {
                throw PuzzleError(Phrase("extends leads through more than \(longestChain) files"))
            }
            texts.insert(base, at: 0)
        }
        return texts.joined(separator: separator)
    }

    /// Merges the documents of `source`. A later document extends lists and `definitions`. It replaces other values.
    static func merged(_ source: String) throws(PuzzleError) -> Value {
        let documents: [Value]
        do { documents = try Manifest.documents(source) } catch {
            throw PuzzleError(Phrase(error.description))
        }
        guard var merged = documents.first,
            documents.dropFirst().allSatisfy({ $0["extends"] != nil })
        else { throw PuzzleError("a puzzle is one YAML document") }
        for (key, value) in documents.dropFirst().flatMap({ $0.object ?? Object() }) {
            if let earlier = merged[key].array, let items = value.array {
                merged[key] = .array(earlier + items)
            } else if key == "definitions", let earlier = merged[key].string,
                let text = value.string
            {
                merged[key] = .string(earlier + "\n" + text)
            } else {
                merged[key] = value
            }
        }
        return merged
    }
}
