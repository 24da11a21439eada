import Phrases
import Editors
import Labs
import TestSupport
import Testing

@testable import Interaction

@Suite("The small editor", .contained)
struct SmallEditorTests {
    /// Returns the editor after `keys` are pressed. A string in `keys` is typed literally.
    private func editor(_ contents: String, _ keys: [Any]) -> (editor: SmallEditor, isOpen: Bool) {
        var editor = SmallEditor("dow.yaml", Array(contents.utf8), Texts(.english))
        var isOpen = true
        for key in keys {
            if let text = key as? String {
                for character in text { isOpen = editor.press(.character(character)) }
            } else if let key = key as? Key {
                isOpen = editor.press(key)
            }
        }
        return (editor, isOpen)
    }

    private func saved(_ contents: String, _ keys: [Any]) -> String? {
        editor(contents, keys).editor.saved.map { String(decoding: $0, as: UTF8.self) }
    }

    @Test("Ctrl-O and Enter save the file, and Ctrl-X exits, as in nano")
    func writes() {
        let (editor, isOpen) = editor(
            "", ["kind: Pod", Key.enter, "苹果", Key.control("o"), Key.enter, Key.control("x")])
        #expect(!isOpen)
        #expect(editor.saved == Array("kind: Pod\n苹果\n".utf8))
    }

    @Test("the small editor asks before exiting only if there are unsaved changes")
    func leaves() {
        #expect(!editor("a\n", [Key.control("x")]).isOpen)
        #expect(editor("a\n", ["b", Key.control("x")]).isOpen)
        #expect(saved("a\n", ["b", Key.control("x"), "y"]) == "ba\n")
        #expect(saved("a\n", ["b", Key.control("x"), "n"]) == nil)
        #expect(editor("a\n", ["b", Key.control("x"), Key.control("c")]).isOpen)
    }

    @Test("a new line begins at the margin, as in nano")
    func indentation() {
        let keys: [Any] = [Key.end, Key.enter, "b", Key.control("o"), Key.enter]
        #expect(saved("  a\n", keys) == "  a\nb\n")
    }

    @Test("repeated Ctrl-K cuts to the end of the text, and leaves the lines above the cursor")
    func cutsToEnd() {
        let cuts: [Any] = Array(repeating: Key.control("k"), count: 5)
        #expect(saved("1\n2\n3\n", [Key.down] + cuts + [Key.control("o"), Key.enter]) == "1\n")
    }

    @Test("Ctrl-U pastes the cut lines at the cursor")
    func cuts() {
        let keys: [Any] = [
            Key.control("k"), Key.control("k"), Key.down, Key.control("u"), Key.control("o"),
            Key.enter,
        ]
        #expect(saved("1\n2\n3\n4\n", keys) == "3\n1\n2\n4\n")
    }

    @Test("Backspace joins lines, and Windows line endings are preserved")
    func deletes() {
        let keys: [Any] = [Key.down, Key.home, Key.backspace, Key.control("o"), Key.enter]
        #expect(saved("a\r\nb\r\nc\r\n", keys) == "ab\r\nc\r\n")
    }

    @Test("Ctrl-W searches for a text and moves the cursor to it")
    func finds() {
        let keys: [Any] = [
            Key.control("w"), "port", Key.enter, "X", Key.control("o"), Key.enter,
        ]
        #expect(saved("a\nb: port\n", keys) == "a\nb: Xport\n")
    }

    @Test("a second search starts with an empty field, and Enter alone repeats the first search")
    func findsAgain() {
        let first: [Any] = [Key.control("w"), "port", Key.enter, Key.control("w")]
        let save: [Any] = [Key.enter, "X", Key.control("o"), Key.enter]
        #expect(saved("a port\nb port\n", first + ["b"] + save) == "a port\nXb port\n")
        #expect(saved("a port\nb port\n", first + save) == "a port\nb Xport\n")
    }

    @Test("Ctrl-\\ replaces the matches that the learner confirms, and wraps around once")
    func replaces() {
        let start: [Any] = [Key.down, Key.control("\\"), "a", Key.enter, "aa", Key.enter]
        let save: [Any] = [Key.control("o"), Key.enter]
        #expect(saved("a\na a\n", start + ["nyy"] + save) == "aa\na aa\n")
        #expect(saved("a\na a\n", start + ["a"] + save) == "aa\naa aa\n")
    }

    @Test("Alt-U takes back a run of typed characters, and Ctrl-A and Ctrl-E go to the line's ends")
    func undoes() {
        let keys: [Any] = [
            Key.control("e"), "bc", Key.control("a"), "xy", Key.escape, "u", Key.control("o"),
            Key.enter,
        ]
        #expect(saved("a\n", keys) == "abc\n")
    }

    @Test("Ctrl-O can save under another name, and leaves the original file unchanged")
    func savesAs() {
        var editor = SmallEditor("a.txt", [], Texts(.english))
        var written = [String]()
        editor.write = { name, _ in
            written.append(name)
            return true
        }
        for key in Key.all(in: "x\u{f}\u{8}\u{8}\u{8}yml\r") { _ = editor.press(key) }
        #expect(written == ["a.yml"] && editor.saved == nil)
    }

    @Test("the last two lines name the keys, in the learner's language")
    func keys() {
        var editor = SmallEditor("f", [], Texts(.chinese))
        let picture = editor.picture(ScreenSize(columns: 80, rows: 10))
        #expect(picture.rows.count == 10)
        #expect(picture.rows[8].contains("^O 保存"))
        #expect(picture.rows[9].contains("^X 离开"))
    }

    @Test("terminal input, including escape sequences, is decoded into keys")
    func decodesKeys() {
        var bytes = Array("a\u{1b}[A\u{1b}[3~你\u{18}\r\u{7f}\u{1b}".utf8)
        var keys: [Key] = []
        while let key = Key.take(from: &bytes, isWhole: false) { keys.append(key) }
        #expect(
            keys == [
                .character("a"), .up, .delete, .character("你"), .control("x"), .enter, .backspace,
            ])
        #expect(Key.take(from: &bytes, isWhole: true) == .escape)
    }
}
