import Encoding
import Foundation

/// The learners of a class list, and which of them a name fits.
extension Roster {
    struct Member: Sendable {
        /// The name; with a number or a line behind it where two learners have it.
        var label: String
        /// The name in both orders, and the learner's numbers, logins and addresses.
        let spellings: [String]
        /// The digits of each of those numbers.
        let numbers: [String]
        /// What Moodle or Canvas puts into the names of the learner's files.
        let platformID: String?
        let seed: UInt64?
        let row: SeparatedRows.Row

        var keys: [String] { spellings.map(Roster.key).filter { !$0.isEmpty } }
    }

    /// Which columns of a heading tell who somebody is.
    struct Columns {
        /// One, or those of the first and the last name.
        var name = [0]
        var seed: Int? = 1
        private var firstAndLast: [Int] = []
        private var identifiers: [Int] = []
        private var platformID: Int?

        private static let names: Set = [
            "name", "learner", "student", "user", "username", "user name", "login", "姓名", "名字",
            "学员", "学生", "用户名",
        ]
        private static let fullNames: Set = [
            "full name", "student name", "vollständiger name", "nom complet", "nombre completo",
            "全名", "学生姓名",
        ]
        private static let firstNames: Set = ["first name", "firstname", "given name", "名"]
        private static let lastNames: Set = [
            "last name", "lastname", "surname", "family name", "姓",
        ]
        private static let identifierNames: Set = [
            "id", "identifier", "id number", "student id", "student number", "sis user id",
            "sis login id", "email",
            "e-mail", "email address", "username", "user name", "login", "identifiant",
            "identificador", "识别码", "学号", "标识", "标识符", "邮箱",
            "电子邮件地址", "用户名",
        ]

        /// Without a heading, a line is `name,seed`.
        init() {}

        /// Nil if `heading` names no column of names.
        init?(_ heading: [String]) {
            let words = heading.map { $0.lowercased() }
            firstAndLast = [Self.firstNames, Self.lastNames].compactMap {
                words.firstIndex(where: $0.contains)
            }
            let single =
                words.firstIndex(where: Self.names.contains)
                ?? words.firstIndex(where: Self.fullNames.contains)
            guard single != nil || firstAndLast.count == 2 else { return nil }
            name = single.map { [$0] } ?? firstAndLast
            seed = words.firstIndex(where: ["seed", "seeds", "种子", "随机种子"].contains)
            identifiers = words.indices.filter {
                Self.identifierNames.contains(words[$0]) && !name.contains($0)
            }
            platformID =
                words.firstIndex(where: ["identifier", "标识", "标识符", "识别码"].contains)
                ?? (words.contains("section") ? words.firstIndex(of: "id") : nil)
        }

        /// Whether the column says who somebody is.
        func identifies(_ column: Int) -> Bool {
            (name + firstAndLast + identifiers).contains(column)
        }

        func member(_ row: SeparatedRows.Row, seed: UInt64?) -> Member {
            let label = name.map { row[$0] }.joined(separator: " ").trimmed
            let pair = firstAndLast.map { row[$0] }
            let numbers = identifiers.map { row[$0] }.filter { !$0.isEmpty }
            let others = numbers.flatMap {
                [$0, $0.splitOnce("@")?.0 ?? $0, $0 + label, label + $0]
            }
            return Member(
                label: label,
                spellings: Roster.orders(of: label)
                    + (pair.isEmpty
                        ? [] : [pair, pair.reversed()].map { $0.joined(separator: " ") }) + others,
                numbers: numbers.map { $0.filter(\.isNumber) },
                platformID: platformID.map { row[$0].filter(\.isNumber) }, seed: seed, row: row)
        }

        /// What tells two learners of one name apart; nil if the list has nothing.
        func identifier(_ row: SeparatedRows.Row) -> String? {
            identifiers.map { row[$0] }.first { !$0.isEmpty }
        }
    }

    /// `name`, and the same with its first or last word at the other end.
    static func orders(of name: String) -> [String] {
        let words =
            name.splitOnce(",").map { [$0.0, $0.1.trimmed] }
            ?? name.parts(between: " ", omittingEmpty: true)
        let (lastFirst, firstLast) = (
            Array(words.suffix(1) + words.dropLast()), Array(words.dropFirst() + words.prefix(1))
        )
        return [name] + [words, lastFirst, firstLast].map { $0.joined(separator: " ") }
    }

    /// A name without case, accents, blanks and punctuation, as Canvas writes it into a file's name.
    static func key(_ name: String) -> String {
        name.lowercased().decomposedStringWithCanonicalMapping.unicodeScalars
            .filter { !(0x300...0x36F).contains($0.value) }.map(String.init).joined().filter {
                $0.isLetter || $0.isNumber
            }
    }

    /// The learners whom a file of `name` may belong to.
    func members(called name: String, platformID: String?) -> [Member] {
        let numbered = members.filter { platformID != nil && $0.platformID == platformID }
        let named = places[Self.key(name), default: []].map { members[$0] }
        if named.isEmpty { return numbered }
        let both = named.filter { platformID.map($0.numbers.contains) == true }
        let spelled = named.filter { $0.spellings[0] == name }
        return both.isEmpty ? (spelled.isEmpty ? named : spelled) : both
    }
}
