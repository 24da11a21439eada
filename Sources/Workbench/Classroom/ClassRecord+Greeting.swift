import Digests
import Encoding
import Foundation

extension ClassRecord {
    /// Returns the start-up message for the teacher. `earlier` is the record saved by the previous run.
    func greeting(_ settings: ClassSettings, after earlier: ClassRecord) -> String {
        let url = url ?? ""
        let indent = "             "
        var lines =
            settings.address == nil
            ? ["Learners:    \(url) (this machine only; see --listen)"]
            : ["Learners:    \(url)", "Join code:   \(code)"]
        lines.append("Teacher:     \(url)teacher.html#\(key)")
        lines.append(indent + "Keep this address off the projector.")
        if let address = settings.address, let certificate = certificates[address] {
            lines.append("Certificate: " + Digest.sha256.hex(Array(certificate.der)))
            if earlier.url != nil, earlier.certificates[address] != certificate {
                lines.append(indent + "It is new: reload open pages, and accept it once.")
            }
        }
        let kept = seats.filter { $0.owner != .removed }
        if !kept.isEmpty {
            lines.append("Seats:       \(kept.count) from earlier lessons")
        }
        if let old = earlier.url, old != url, kept.contains(where: { $0.token != nil }) {
            lines.append(indent + "Browsers know their seats only at the last address, \(old).")
            lines.append(
                indent
                    + "Learners come back with their personal codes; or press \"Free absent names\" on your page."
            )
        }
        lines += ["Hand-ins:    \(settings.path("hand-ins"))", "Ctrl-C ends the class."]
        return lines.joined(separator: "\n")
    }
}
