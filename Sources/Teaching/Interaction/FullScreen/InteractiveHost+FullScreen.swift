import Editors
import LabPrompt
import Labs
import Session
import Simulation
package import Userland

/// Opens and closes the editors and the pager, and passes keys to them.
extension InteractiveHost {
    /// Runs `body`, which advances the cluster. If `body` opens an editor, the clock stays paused afterwards.
    func allowingEditors(_ body: () -> Void) {
        mayOpenEditor = true
        body()
        mayOpenEditor = false
    }

    package func edit(_ request: EditRequest, then finish: @escaping ([UInt8]?) -> Void) {
        guard mayOpenEditor else { return finish(nil) }
        eraseStatus()
        ownEditor = (request, finish)
        if !hasOwnEditor { finishOwnEditor(.useBuiltIn()) }
    }

    func finishOwnEditor(_ result: InteractiveSession.OwnEditorResult) {
        guard let (request, finish) = ownEditor.take(), let texts = labSession?.texts else {
            return
        }
        switch result {
        case .saved(let contents): finish(contents)
        case .useBuiltIn where !canDraw:
            say(texts.noScreen(request.program))
            finish(nil)
        case .useBuiltIn(let missing) where ["nano", "edit"].contains(request.program):
            let note = missing.map(texts.notInstalled) ?? texts.editorHelp
            open(.nano(request, note: note, texts, finish: finish))
        case .useBuiltIn: FullScreen.vi(request, note: texts.viHelp, finish: finish).map(open)
        }
    }

    /// Starts collecting the output of programs for the pager.
    func beginPaging() { pagedOutput = pagedOutput ?? [] }

    /// Shows the output that was collected for the pager. Returns true if the pager has opened, because
    /// the output does not fit on the screen.
    func showPagedOutput(mayOpenPager: Bool) -> Bool {
        guard let bytes = pagedOutput.take(), let texts = labSession?.texts else { return false }
        let text = String(decoding: bytes, as: UTF8.self).withoutTerminalCodes
        guard mayOpenPager, canDraw, let pager = FullScreen.pager(for: text, size: size, texts)
        else {
            show(.output(bytes))
            return false
        }
        open(pager)
        return true
    }

    private func open(_ program: FullScreen) {
        fullScreen = program
        draw(FullScreen.openingCodes + program.codes(for: size))
    }

    func press(_ keys: [Key]) {
        guard let fullScreen else { return }
        for key in keys where !fullScreen.press(key, keys.count > 1) { return closeFullScreen() }
        draw(fullScreen.codes(for: size))
    }

    func resize(_ size: ScreenSize) {
        self.size = size
        if let fullScreen { draw(fullScreen.codes(for: size)) }
    }

    func closeFullScreen() {
        guard let program = fullScreen.take() else { return }
        draw(
            FullScreen.closingCodes
                + String(decoding: exchange(&coveredOutput, with: []), as: UTF8.self))
        program.finish()
    }
}
