import Encoding
import SavedWork

extension Roster {
    /// The columns of a class list that identify a learner.
    struct Columns {
        /// The index of the column with the full name, or the indices of the columns with its two
        /// parts.
        var name = [0]
        var seed: Int? = 1
        /// The separator between first and last name. It is empty for Chinese names.
        private var nameSeparator = " "
        private var firstAndLast: [Int] = []
        private var identifiers: [Int] = []
        private var group: Int?
        /// The column of the learners' platform numbers, if the table was exported from Moodle or Canvas.
        private var numbers: (platform: Upload.Platform, column: Int)?

        private static let names: Set = ["name", "learner", "student", "姓名", "名字", "学员", "学生"]
        private static let fullNames = Set(MoodleWords.all.map(\.fullName)).subtracting(["nome"])
            .union(["student name", "学生姓名"])
        private static let logins: Set = ["user", "username", "user name", "login", "用户名"]
        private static let firstNames: Set = [
            "first name", "firstname", "given name", "名", "vorname", "prénom",
        ]
        private static let lastNames: Set = [
            "last name", "lastname", "surname", "family name", "姓", "nachname", "nom",
            "nom de famille",
        ]
        /// The headings of the first column that are specific to Moodle.
        private static let moodleIdentifiers: Set = ["identifier", "标识", "标识符", "识别码"]
        private static let identifierNames = logins.union(moodleIdentifiers)
            .union(MoodleWords.all.map(\.identifier))
            .union([
                "id number", "student id", "student number", "sis user id", "sis login id", "email",
                "e mail", "email address", "学号", "邮箱", "电子邮件地址",
            ])
        private static let groups: Set = [
            "group", "team", "小组", "群组", "组", "gruppe", "groupe", "grupo", "gruppo", "groep",
            "группа",
            "グループ", "모둠", "그룹",
        ]

        /// Makes the layout for a class list without a heading, in which each line is `name,seed`.
        init() {}

        /// Finds the columns by their titles in `heading`. Returns nil if no column has the
        /// learners' names.
        init?(_ heading: [String]) {
            let words = heading.map {
                $0.lowercased().replacing("_", with: " ").replacing("-", with: " ")
            }
            func first(of wanted: Set<String>) -> Int? { words.firstIndex(where: wanted.contains) }
            let moodle = MoodleWords.language(of: words)
            let given = first(of: Self.firstNames)
            // In a German table with the column "Vorname", take the last name from the column
            // "Name".
            let family =
                first(of: Self.lastNames) ?? (words.contains("vorname") ? first(of: ["name"]) : nil)
            if let given, let family { firstAndLast = [given, family] }
            let single =
                first(of: Self.fullNames) ?? moodle.flatMap { first(of: [$0.fullName]) }
                ?? first(of: Self.names).flatMap { $0 == family ? nil : $0 }
            // Without a column of names, use the login or Moodle's identifier. A worksheet for
            // anonymous marking has only the identifier.
            let fallback = first(of: Self.logins) ?? moodle.flatMap { first(of: [$0.identifier]) }
            if let single {
                name = [single]
            } else if let given, let family {
                let isChinese = words[family] == "姓"
                name = isChinese ? [family, given] : [given, family]
                nameSeparator = isChinese ? "" : " "
            } else if let fallback {
                name = [fallback]
            } else {
                return nil
            }
            seed = first(of: ["seed", "seeds", "种子", "随机种子"])
            group = first(of: Self.groups)
            identifiers = words.indices.filter { Self.identifierNames.contains(words[$0]) }
            numbers =
                first(of: Self.moodleIdentifiers).map { (.moodle, $0) }
                ?? (words.contains("section") ? first(of: ["id"]).map { (.canvas, $0) } : nil)
        }

        func member(_ row: CSVTable.Row, seed: UInt64?) -> Member {
            let parts = name.map { row[$0] }
            let isLatin = parts.contains { $0.utf8.contains { $0 < 0x80 } }
            let label = parts.joined(separator: isLatin ? " " : nameSeparator).trimmed
            let pair = firstAndLast.map { row[$0] }
            let ids = otherIdentifiers(row)
            let others = ids.flatMap { [$0, $0.splitOnce("@")?.0 ?? $0, $0 + label, label + $0] }
            // Collect possible student numbers: each cell that has only digits, whatever its
            // column, and the digits within an id such as `s12345`.
            let numberCells = row.cells.indices.filter { $0 != self.seed }.map {
                row[$0].droppingSuffix(".0")
            }
            .filter { $0 == Self.digits($0) }
            let numbers = (numberCells + ids.filter { !$0.contains("@") }).flatMap(
                Roster.longNumbers)
            return Member(
                label: label,
                spellings: LearnerName.orders(of: label)
                    + (pair.isEmpty
                        ? [] : [pair, pair.reversed()].map { $0.joined(separator: " ") })
                    + others,
                digits: ids.map(Self.digits), longNumbers: Set(numbers), number: number(row),
                group: group.map { row[$0] },
                seed: seed,
                row: row)
        }

        /// Returns an id that tells `member` apart from another learner with the same name, or nil
        /// if the list has no id.
        func identifier(of member: Member) -> String? {
            otherIdentifiers(member.row).first
                ?? member.longNumbers.max { ($0.count, $0) < ($1.count, $1) }
        }

        private func otherIdentifiers(_ row: CSVTable.Row) -> [String] {
            identifiers.filter { !name.contains($0) }.map { row[$0] }.filter { !$0.isEmpty }
        }

        private func number(_ row: CSVTable.Row) -> Upload.Number? {
            if let digits = identifiers.lazy.compactMap({ MoodleWords.number(in: row[$0]) }).first {
                return Upload.Number(platform: .moodle, digits: digits)
            }
            guard let numbers,
                case let digits = Self.digits(row[numbers.column].droppingSuffix(".0")),
                !digits.isEmpty
            else { return nil }
            return Upload.Number(platform: numbers.platform, digits: digits)
        }

        /// Returns the ASCII digits in `cell`. `isNumber` alone would also keep Chinese numerals
        /// such as 参.
        private static func digits(_ cell: String) -> String {
            cell.filter { $0.isASCII && $0.isNumber }
        }
    }
}
