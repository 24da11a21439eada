import Editors
import TestSupport
import Testing

/// The tests in `Tests/PromptTools` check that keys change a file as they do in the real Vim.
@Suite("vi on a screen", .contained)
struct ViTests {
    private func vi(
        _ text: String, _ keys: String,
        write: @escaping (String, [UInt8]) -> String? = { _, _ in nil }
    ) -> Vi {
        let vi = Vi(
            "f", contents: Array(text.utf8), files: Vi.Files(read: { _ in nil }, write: write))
        _ = vi.picture(ScreenSize(columns: 40, rows: 6))
        for key in Key.all(in: keys) { vi.press(key) }
        return vi
    }

    @Test("rows below the text show a tilde, and the last row shows the mode")
    func layout() {
        let rows = vi("a\nb\n", ":set nu\ri").picture(ScreenSize(columns: 40, rows: 5)).rows
        #expect(
            rows.prefix(4).map { $0.replacing(/\e\[\d+m/, with: "") } == [
                "  1 a", "  2 b", "~", "~",
            ])
        #expect(rows[4].hasPrefix("-- INSERT --"))
    }

    @Test("the cursor's column allows for double-width characters and for tab stops")
    func wideCharacters() {
        #expect(vi("你好a\n", "$").picture(ScreenSize()).cursor?.column == 4)
        #expect(vi("\ta\n", ":set ts=4\r$").picture(ScreenSize()).cursor?.column == 4)
    }

    @Test(
        "the cursor's line stays on the screen at every size",
        arguments: [(80, 24), (20, 3), (7, 2), (1, 1), (200, 90)])
    func resizing(columns: Int, rows: Int) throws {
        let text = (1...100).map { "line \($0) of 文本\n" }.joined()
        let picture = vi(text, "70G$").picture(ScreenSize(columns: columns, rows: rows))
        let cursor = try #require(picture.cursor)
        #expect((0..<rows).contains(cursor.row) && (0..<columns).contains(cursor.column))
        if columns >= 20 { #expect(picture.rows[cursor.row] == "line 70 of 文本") }
    }

    @Test(":q refuses to discard changes, and :wq does not quit if the file cannot be written")
    func leaving() {
        #expect(vi("a\n", "x:q\r").message.hasPrefix("E37"))
        #expect(vi("a\n", "x:q!\r").exitCode == 0)
        let stuck = vi("a\n", "x:wq\r") { _, _ in "E212: Can't open file for writing" }
        #expect(stuck.exitCode == nil && stuck.message.hasPrefix("E212"))
    }

    @Test(
        "a bracketed paste keeps its indentation with autoindent, in insert or normal mode",
        arguments: ["i", ""])
    func paste(mode: String) {
        var saved = ""
        let editor = vi("", ":set ai\r" + mode) {
            saved = String(decoding: $1, as: UTF8.self)
            return nil
        }
        var bytes = Array("\u{1b}[200~a:\r  b: 1\r  c: 2\u{1b}[201~\u{1b}:w\r".utf8)
        while let key = Key.take(from: &bytes, isWhole: false) { editor.press(key) }
        #expect(saved == "a:\n  b: 1\n  c: 2\n")
    }

    @Test(
        "vi reports commands and options that it does not support",
        arguments: [":!ls\r", ":split\r", ":set foldmethod=indent\r"])
    func refusals(keys: String) {
        #expect(vi("a\n", keys).message.contains("not supported by Kubarium"))
    }

    @Test(
        "a macro that calls itself, and a text that keeps doubling, are stopped",
        arguments: ["qaq" + "qa@aq@a", "qaggVGyPq99@a"])
    func limits(keys: String) { #expect(vi("a\n", keys).hasFailed) }

    @Test("random keys never crash vi")
    func randomKeys() {
        let keys = Array(
            "hjklwbeGg0^$dycp><~JxXuU.vV\u{16}oOiaAIrRsS/?nN:%123qm@'\"{}()[]fFtT;,\r\u{1b}\u{1b}\u{1b}\t\u{8}\u{12}你 "
        )
        var seed: UInt64 = 1
        for _ in 0..<300 {
            let editor = vi("a: 1\n\n\tb (你, \"c\")\n", "")
            for _ in 0..<80 where editor.exitCode == nil {
                seed = seed &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                for key in Key.all(in: String(keys[Int(seed >> 33) % keys.count])) {
                    editor.press(key)
                }
                #expect(editor.picture(ScreenSize(columns: 12, rows: 4)).rows.count == 4)
            }
        }
    }
}
