/// The learner and the lab that a file's path names.
///
/// ```
/// alice.txt                                          alice; the file's content or --lab gives the lab
/// 03-alice.txt, 03-alice (1).txt                     alice, lab 3
/// alice/03.txt, alice/week1/03-again.txt             alice, lab 3
/// Alice Lee_4711_assignsubmission_file/03-x.proof    Alice Lee, lab 3; see `Upload`
/// ```
struct HandInPath: Sendable, Hashable {
    var learner: String
    var labNumber: Int?
    var upload: Upload?
    /// The file's name without its folder and its extension.
    var stem: String
    /// Whether `learner` was taken from `stem`, because no folder and no Moodle or Canvas prefix
    /// names the learner.
    var isFromStem = false

    /// - Parameter path: The file's path, relative to the graded folder.
    init(_ path: String) {
        var parts = path.split(separator: "/").map(String.init)
        var owner: String?
        if let (place, found) = zip(0..., parts).lazy.compactMap({ place, part in
            Upload(part).map { (place, $0) }
        }).first {
            owner = found.name
            upload = found
            parts[place] = found.rest
        } else if parts.count > 1 {
            owner = parts[0]
        }
        let file = parts.last ?? path
        let dot = file.lastIndex(of: ".")
        stem = dot.map { $0 == file.startIndex ? file : String(file[..<$0]) } ?? file
        // Remove the counter that a browser appends to a repeated download, as in `ann (1)`.
        if let count = stem.firstRange(of: /\s?\(\d{1,2}\)$/) { stem.removeSubrange(count) }
        var base = stem
        let digits = base.prefix { $0.isASCII && $0.isNumber }
        let rest = base.dropFirst(digits.count)
        if digits.count <= 3, let number = Int(digits),
            rest.first == "-" || (rest.isEmpty && owner != nil)
        {
            labNumber = number
            base = String(rest.dropFirst())
        }
        learner = owner ?? (base.isEmpty ? file : base)
        isFromStem = owner == nil
    }
}
