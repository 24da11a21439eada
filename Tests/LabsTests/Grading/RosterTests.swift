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

    @Test("a line has a name and perhaps a seed; remarks and empty lines are passed over")
    func plain() throws {
        let roster = try Roster(parsing: "# class 1\nalice,17\n bob , \n\ncarol\n")
        #expect(roster.seeds == ["alice": 17, "bob": nil, "carol": nil])
        #expect(try Roster(parsing: "").seeds.isEmpty)
        #expect(try Roster(parsing: "alice\r\nbob\r\n").seeds == ["alice": nil, "bob": nil])
    }

    @Test(
        "a table is the same however a spreadsheet or a person saved it",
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

    @Test("a list of names with other columns has no seeds")
    func otherColumns() throws {
        let roster = try Roster(parsing: "Name,Email\nana,a@x.org\nbert,b@x.org\n")
        #expect(roster.seeds == ["ana": nil, "bert": nil])
    }

    @Test(
        "what can be read in two ways is refused, with line, value and what to do",
        arguments: [
            (
                "ana,3\nbert,x\n",
                "line 2 of the roster: \"x\" is not an integer; a line is name,seed"
            ),
            ("ana,3\nbert;4\n", "line 1 of the roster: \"ana\" or \"ana,3\" can be the name"),
            ("ana,1.84467E+14\n", "line 1 of the roster: \"1.84467E+14\" is not an integer"),
            ("Class 7b\nana,3\nbert,4\n", "line 1 of the roster: \"Class 7b\" is the only line"),
            ("Name,No\nana,3\nbert,4\n", "line 1 of the roster: \"No\" has numbers below it"),
            ("ana,3\nana,4\n", "line 2 of the roster: ana is there twice"),
            ("ana,3\n,4\n", "line 2 of the roster: \"4\" has no name"),
            ("ana,3\n\"bert,4\n", "line 2 of the roster: the quote is not closed"),
            ("PK\u{3}\u{4}xl", "line 1 of the roster: this is a spreadsheet's own format"),
        ])
    func ambiguous(_ text: String, _ start: String) {
        #expect(message(text).hasPrefix(start), "\(message(text))")
    }
}
