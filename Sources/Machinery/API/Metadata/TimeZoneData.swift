/// The zones of IANA's time zone database, release 2025b, grouped by their current rule.
///
/// The database is in the public domain. A line of `Embedded/time-zones.txt` begins with a rule
/// (see `TimeZone`); indented lines continue the list of its zones.
enum TimeZoneData {
    static let rules: [String: String] = {
        var rules: [String: String] = [:]
        var rule = ""
        for line in Embedded.timeZones.split(separator: "\n") {
            var words = line.split(separator: " ").map(String.init)
            if line.first != " " { rule = words.removeFirst() }
            for name in words { rules[name] = rule }
        }
        return rules
    }()
}
