import Phrases
import Editors
import Labs
import TestSupport
import Testing

@testable import Interaction

@Suite("The pager", .contained)
struct PagerTests {
    private func pager(_ count: Int, rows: Int = 11) -> Pager {
        var pager = Pager((1...count).map { "line \($0)\n" }.joined(), Texts(.english))
        pager.resize(ScreenSize(columns: 40, rows: rows))
        return pager
    }

    @Test("the keys space, b, G, / and q work as they do in `less`")
    func moves() {
        var pager = pager(35)
        #expect(pager.picture.rows.first == "line 1")
        _ = pager.press(.character(" "))
        #expect(pager.picture.rows.first == "line 11")
        _ = pager.press(.character("b"))
        #expect(pager.picture.rows.first == "line 1")
        _ = pager.press(.character("G"))
        #expect(pager.picture.rows.suffix(2) == ["line 35", "(END)"])
        _ = pager.press(.character("g"))
        for character in "/E 22" { _ = pager.press(.character(character)) }
        _ = pager.press(.backspace)
        _ = pager.press(.enter)
        #expect(pager.picture.rows.last == "E 2 is not found")
        for character in "/e 22" { _ = pager.press(.character(character)) }
        _ = pager.press(.enter)
        #expect(pager.picture.rows.first == "line 22")
        let goesOn = pager.press(.character("q"))
        #expect(!goesOn)
    }

    @Test("output that fits on the screen is not paged")
    func fits() {
        #expect(pager(10).fits)
        #expect(!pager(11).fits)
    }
}
