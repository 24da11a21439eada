import Editors
import Labs
import Machine
import Userland

/// A program that covers the whole screen and reads single keys: vi, nano or the pager.
struct FullScreen {
    var isPager = false
    let picture: (ScreenSize) -> Picture
    /// Handles a key, and returns false if the program has ended. `isPasted` is true if more keys came with it.
    let press: (_ key: Key, _ isPasted: Bool) -> Bool
    /// Called once, after the program has ended.
    var finish: () -> Void = {}

    /// The codes that switch to the alternate screen, and that turn on bracketed paste.
    static let openingCodes = "\u{1b}[?1049h\u{1b}[?2004h"
    static let closingCodes = "\u{1b}[?2004l\u{1b}[?25h\u{1b}[?1049l"

    /// Returns the codes that draw the program's picture.
    func codes(for size: ScreenSize) -> String {
        let picture = picture(size)
        let rows = (0..<size.rows).map { row in
            let shown = row < picture.rows.count ? picture.rows[row] : ""
            return (picture.marked.contains(row) ? "\u{1b}[7m\(shown)\u{1b}[0m" : shown)
                + "\u{1b}[K"
        }
        let cursor = picture.cursor.map { "\u{1b}[\($0.row + 1);\($0.column + 1)H\u{1b}[?25h" }
        return "\u{1b}[?25l\u{1b}[H" + rows.joined(separator: "\r\n") + (cursor ?? "")
    }
}

extension FullScreen {
    /// Returns the pager for `text`, or nil if the text fits on the screen.
    static func pager(for text: String, size: ScreenSize, _ texts: Texts) -> FullScreen? {
        var pager = Pager(text, texts)
        pager.resize(size)
        if pager.fits { return nil }
        return FullScreen(isPager: true) { size in
            pager.resize(size)
            return pager.picture
        } press: { key, _ in
            pager.press(key)
        }
    }

    /// Opens Kubarium's nano. `finish` receives the saved text, or the original text if nothing was saved.
    static func nano(
        _ request: EditRequest, note: String, _ texts: Texts, finish: @escaping ([UInt8]) -> Void
    ) -> FullScreen {
        let contents = request.contents ?? []
        var editor = SmallEditor(request.name, contents, texts, note: note)
        editor.write = { name, contents in
            let path = request.process.resolve(name)
            guard request.canWrite(path), name == request.name || request.read(path) == nil else {
                return false
            }
            request.save(path, contents)
            return true
        }
        return FullScreen { size in
            editor.picture(size)
        } press: { key, isPasted in
            editor.isPasting = isPasted
            return editor.press(key)
        } finish: {
            finish(editor.saved ?? contents)
        }
    }

    /// Opens Kubarium's vi. `finish` works as in `nano`. Returns nil if a start-up command has already ended vi.
    static func vi(_ request: EditRequest, note: String, finish: @escaping ([UInt8]) -> Void)
        -> FullScreen?
    {
        var written: [String: [UInt8]] = [:]
        let files = Vi.Files(read: { written[request.process.resolve($0)] ?? request.read($0) }) {
            name, contents in
            let path = request.process.resolve(name)
            guard request.canWrite(path) else { return "E212: Can't open file for writing" }
            request.save(path, contents)
            written[path] = contents
            return nil
        }
        let vi = Vi(request.name, contents: request.contents, files: files)
        vi.message += "   " + note
        for command in request.startup + (request.isReadOnly ? ["set ro"] : []) + request.commands {
            vi.run(command: command)
        }
        let screen = FullScreen(picture: vi.picture) { key, _ in
            vi.press(key)
        } finish: {
            finish(written[request.path] ?? request.contents ?? [])
        }
        if vi.exitCode == nil { return screen }
        screen.finish()
        return nil
    }
}
