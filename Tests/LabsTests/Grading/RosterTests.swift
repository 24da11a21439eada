@testable import Grading
import TestSupport
import Testing

@testable import Labs

@Suite("Roster", .contained)
struct RosterTests {
    private func message(_ text: String) -> String {
        do throws(Roster.Failure) {
            _ = try Roster(parsing: text)
            return "no error"
        } catch { return error.description }
    }

    @Test("a roster line has a name and an optional seed, and comments and empty lines are ignored")
    func plain() throws {
        let roster = try Roster(parsing: "# class 1\nalice,17\n bob , \n\ncarol\n")
        #expect(roster.seeds == ["alice": 17, "bob": nil, "carol": nil])
        #expect(try Roster(parsing: "").seeds.isEmpty)
        #expect(try Roster(parsing: "alice\r\nbob\r\n").seeds == ["alice": nil, "bob": nil])
    }

    @Test(
        "a roster is read the same way however a spreadsheet or an editor has saved it",
        arguments: [
            "ana,3\r\nbert,4\r\n", "\"ana\",\"3\"\n\"bert\",\"4\"", "ana;3\nbert;4\n",
            "ana\t3\nbert\t4\n", "ana，3\nbert，4\n", "sep=;\nana;3\nbert;4\n",
            "ana,3,,\nbert,4,,\n,,,\n", "ana,3.0\nbert,４\n",
            "Name,Seed\nana,3\nbert,4\n", "Class 7b;;\n;;\nNo.;Name;Seed\n1;ana;3\n2;bert;4\n",
            "seed,learner\n3,ana\n4,bert\n", "姓名,种子\nana,3\nbert,4\n", "ana, \"3\"\n\"bert\" ,4\n",
        ])
    func forms(_ text: String) throws {
        #expect(try Roster(parsing: text).seeds == ["ana": 3, "bert": 4])
    }

    @Test("a name in quotes may hold separators, quotes and line ends")
    func quotedNames() throws {
        #expect(try Roster(parsing: "Müller, Ana;3\nBert;4\n").seeds["Müller, Ana"] == 3)
        let roster = try Roster(parsing: "\"Li, Wei\",3\n\"A \"\"B\"\"\r\nC\",4\n")
        #expect(roster.seeds == ["Li, Wei": 3, "A \"B\"\nC": 4])
    }

    private static let chinese = """
        2026 成绩登记表,,,,
        序号,学号,姓名,班级,成绩
        2,2023002,王芳,计科2301,
        3,2023003,王芳,计科2301,
        4,2023004,李娜,计科2301,
        6,2023006,刘洋,计科2301,
        """
    private static let german = """
        \u{FEFF}Teilnehmerliste;;;\r
        ;;;\r
        Matrikelnummer;Nachname;Vorname;Jahr\r
        4711001;Lee;Ann;2026\r
        4711002;García;José;2026\r
        4711003;Müller;Jürgen;2026\r
        4711005;Wong;Ann;2026\r

        """

    @Test(
        "a file is assigned to a learner by the student number in the file name, or by the learner's name in the proof",
        arguments: [
            (chinese, "计科2301_2023002_王芳", nil, ["王芳 (2023002)"]),
            (chinese, "liuyang_2023006", nil, ["刘洋"]),
            (chinese, "李娜实验一", "李娜", ["李娜"]),
            (chinese, "李娜实验一", nil, []),
            (chinese, "王芳", "王芳", ["王芳 (2023002)", "王芳 (2023003)"]),
            (chinese, "2023004", "刘洋", ["李娜", "刘洋"]),
            (german, "Mueller_Juergen", nil, ["Jürgen Müller"]),
            (german, "4711005", nil, ["Ann Wong"]),
            (german, "Maria Jose Garcia", nil, []),
            (german, "homework 2026", nil, []),
            (german, "Ann Wong", "Ann Lee", ["Ann Lee", "Ann Wong"]),
        ] as [(String, String, String?, [String])])
    func owner(list: String, file: String, nameInProof: String?, expected: [String]) throws {
        let roster = try Roster(parsing: list)
        switch roster.owner(
            path: file + ".proof", name: file, nameInProof: nameInProof, upload: nil)
        {
        case .learner(let member): #expect([member.label] == expected)
        case .unknown(let fitting): #expect(fitting.map(\.label) == expected && expected.count != 1)
        case let other: Issue.record("\(other)")
        }
    }

    @Test("extra columns in a roster are not mistaken for seeds")
    func otherColumns() throws {
        let roster = try Roster(parsing: "Name,Email\nana,a@x.org\nbert,b@x.org\n")
        #expect(roster.seeds == ["ana": nil, "bert": nil])
    }

    @Test(
        "an unreadable roster is refused with the line number and the mistake",
        arguments: [
            (
                "ana,3\nbert,x\n",
                "line 2 of the roster: \"x\" is not an integer; a line is name,seed"
            ),
            ("ana,1.84467E+14\n", "line 1 of the roster: \"1.84467E+14\" is not an integer"),
            ("Class 7b\nana,3\nbert,4\n", "line 1 of the roster: \"Class 7b\" is the only line"),
            ("ana,3\nana,4\n", "line 2 of the roster: ana is there twice"),
            ("ana,3\n,4\n", "line 2 of the roster: \"4\" has no name"),
            ("ana,3\n\"bert,4\n", "line 2 of the roster: a quote is misplaced or not closed"),
        ])
    func ambiguous(_ text: String, _ start: String) {
        #expect(message(text).hasPrefix(start), "\(message(text))")
    }
}
