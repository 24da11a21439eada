import Encoding
import SavedWork

/// The headings of Moodle's grading worksheet in one language, in lower case.
///
/// Source: Moodle's language packs, `assign` and `moodle`.
struct MoodleWords {
    /// The heading of the first column, whose cells contain Moodle's word for "Participant" and a number.
    let identifier: String
    let participant: String
    let fullName: String
    let grade: String
    /// The heading of the column with the highest possible grade.
    let maximum: String

    private init(_ row: String) {
        let words = row.parts(between: "|")
        identifier = words[0]
        participant = words[1]
        fullName = words[2]
        grade = words[3]
        maximum = words[4]
    }

    static let all = [
        "identifier|participant|full name|grade|maximum grade",
        "标识符|参与人|全名|成绩|最高分",
        "识别码|参与者|全名|成绩|最高成绩",
        "id|teilnehmer/in|vollständiger name|bewertung|bestwertung",
        "identifiant|participant|nom complet|note|note maximale",
        "identificador|participante|nombre completo|calificación|calificación máxima",
        "identificativo|partecipante|nome|valutazione|valutazione massima",
        "identificatie|deelnemer|volledige naam|cijfer|maximaal cijfer",
        "идентификатор|участник|полное имя|оценка|максимальная оценка",
        "id|参加者|フルネーム|評点|最大評点",
        "식별자|참가자|전체 이름|성적|최대 성적",
    ].map(MoodleWords.init)

    /// Returns Moodle's headings in the language of the row `heading`, which must be in lower case.
    /// Returns nil if the table is not from Moodle.
    static func language(of heading: [String]) -> MoodleWords? {
        all.first { heading.contains($0.identifier) && heading.contains($0.grade) }
    }

    /// Whether the lower-case `heading` is Moodle's "Maximum grade" in any language.
    static func isMaximum(_ heading: String) -> Bool { all.contains { $0.maximum == heading } }

    /// Whether `name` is Moodle's word "Participant" in any language. Moodle uses that word instead
    /// of the learner's name in anonymous marking.
    static func isParticipant(_ name: String) -> Bool {
        let key = LearnerName.key(name)
        return all.contains { LearnerName.key($0.participant) == key }
    }

    /// Returns the number in a cell such as `Participant 12` or `参与人12`, and nil for any other
    /// cell.
    static func number(in cell: String) -> String? {
        let digits = String(cell.reversed().prefix { $0.isASCII && $0.isNumber }.reversed())
        return !digits.isEmpty && isParticipant(String(cell.dropLast(digits.count))) ? digits : nil
    }
}
