import API
import Editors
import Encoding
import LabPrompt
import Labs
import PageData
import Phrases
import Practice
import Session
import Simulation

/// Serves the page's requests, and keeps the page up to date.
extension InteractiveSession {
    /// Immediately handles a request that concerns the keyboard or the screen. Other requests wait
    /// in `waitingRequests`.
    func receive(_ request: PageRequest) {
        switch request {
        case .type(let input, let name) where host.isSeat:
            if input.isLine || input == .endOfFile { acceptedInputs[name, default: 0] += 1 }
            if case .line(let text) = input, refusesPaste(text) { return }
            if isAsking, name == front.name { return enter(input, at: name, needsEcho: true) }
            waitingRequests.append(request)
        case .keys(let text) where host.isSeat:
            // If the editor or the pager has just closed, the page applies the keys to the prompt instead.
            guard host.fullScreen != nil else { return }
            acceptedInputs[front.name, default: 0] += 1
            if refusesPaste(text) { return }
            var bytes = Array(text.utf8)
            press(Array(AnyIterator { Key.take(from: &bytes, isWhole: true) }))
        case .complete(let before, let after, let name) where host.isSeat:
            let completion = complete(before + after, cursor: before.utf8.count, at: name)
            page?.reply(
                .completion,
                [
                    "terminal": .string(name), "before": .string(completion.applied(to: before)),
                    "candidates": Value(texts: completion.candidates),
                ])
        case .history where host.isSeat:
            page?.reply(.history, ["lines": Value(texts: history), "isWhole": true])
        case .typedAhead(let isEmptyLine) where host.isSeat:
            noteTypedAhead(isEmptyLine: isEmptyLine)
        case .resize(let size) where host.isSeat: host.resize(size)
        default: waitingRequests.append(request)
        }
    }

    private func refusesPaste(_ text: String) -> Bool {
        guard text.utf8.count > PageData.Defaults.pasteBytes else { return false }
        page?.tell(texts.pasteIsTooLong(kilobytes: PageData.Defaults.pasteBytes / 1000))
        return true
    }

    /// Performs a request. Typed input from the page is accepted only if the session is a seat, or
    /// while a presenter has left a demonstration's script (`isLent`).
    func serve(_ request: PageRequest) {
        guard let page else { return }
        switch request {
        case .look(let look): return page.answer(look, labSession)
        case .type(let input, _) where settings.isLent:
            return enter(input, at: front.name, needsEcho: true)
        case .type(let input, let name) where host.isSeat:
            // If the terminal does not exist, open it only for a typed line, and not for other input.
            guard input.isLine || session.existingTerminal(name)?.hasEnded == false,
                Tool(rawValue: name) == nil, openTerminal(name) != nil
            else { return }
            return enter(input, at: name, needsEcho: true)
        case .speed(let speed): pacer.speed = speed
        case .step:
            pacer.speed = 0
            host.allowingEditors {
                session.simulation.advanceToNextWrite(within: Defaults.pageStep)
            }
        case .goOn: labSession.endPause()
        case .submit: labSession.submit()
        case .lab(let word, let isForAll): unpaused { labSession.open(word, isForAll: isForAll) }
        case .exam(let order): unpaused { labSession.exam(.begin(order)) }
        case .rewind(let instant): unpaused { labSession.rewind(to: instant) }
        case .detour(nil) where settings.isLent: exitCode = 0
        default: if host.isSeat { serveSeat(request) }
        }
        startClock()
        needsUrgentPublish = true
    }

    private func serveSeat(_ request: PageRequest) {
        switch request {
        case .run(let line):
            // The lesson's card shows the reply to `hint` or `answer`, so do not echo these commands in the terminal.
            let isOnCard = [.hint, .answer].contains(PromptWord(beginning: line))
            unpaused { enter(.line(line), at: front.name, needsEcho: !isOnCard) }
        case .front(let name) where name != front.name && Tool(rawValue: name) == nil:
            guard let terminal = openTerminal(name) else { return }
            endCommand()
            _ = host.showPagedOutput(mayOpenPager: false)
            session.control.front = name
            front = terminal
            host.updatePanes()
        case .ownCluster: unpaused(labSession.openOwnCluster)
        case .download(let ofExam, let learner): download(ofExam: ofExam, learner: learner)
        case .write(let name, let text, let replaces): write(text, to: name, replacing: replaces)
        case .check(let name): check(name)
        case .visit(let site, let path): visit(site, path: path)
        default: break
        }
    }

    /// Ends a pause of the cluster's clock, and runs `body`.
    private func unpaused(_ body: () -> Void) {
        pacer.speed = 1
        body()
    }

    /// Returns the terminal `name`, which is opened if necessary. If too many terminals are open, tells
    /// the learner and returns nil.
    func openTerminal(_ name: String) -> SessionTerminal? {
        let open = session.openTerminals.filter { !$0.hasEnded }
        guard open.count < Defaults.pageTerminals || open.contains(where: { $0.name == name })
        else {
            page?.tell(Phrase("Close a terminal first.", "请先关闭一个终端。")[texts.language])
            return nil
        }
        return session.terminal(name)
    }

    /// Sends the page what has changed.
    func publish() {
        let isAtNewPrompt = isPromptDue && front.isWaiting && !host.hasModalOpen
        if isAtNewPrompt {
            isPromptDue = false
            host.notePrompt()
        }
        guard let page else { return }
        if host.isSeat {
            page.send(.question, host.question.map { .string($0.sentence) } ?? .null)
            page.send(.held, .bool(host.hasModalOpen))
        }
        if !host.stopsCluster {
            page.publish(
                labSession, speed: pacer.isResting ? 0 : pacer.speed,
                isUrgent: exchange(&needsUrgentPublish, with: false) || isAtNewPrompt,
                isBeforePrompt: isAtNewPrompt)
        }
        if isAtNewPrompt { page.note(labSession, status: front.lastStatus) }
        let terminals = session.openTerminals.filter {
            !$0.hasEnded && Tool(rawValue: $0.name) == nil
        }
        page.send(.terminals, .array(terminals.map(value)))
    }

    /// Describes `terminal` for the page.
    private func value(of terminal: SessionTerminal) -> Value {
        var prompt = Value.null
        var expects = "nothing"
        switch expectation(at: terminal) {
        case .line(let text, let isSecret):
            prompt = .string(text)
            expects = isSecret ? "secret" : "line"
        case .keys: expects = "keys"
        case .commandRunning(skipsWait: true): expects = "enter"
        case .commandRunning, .ownEditor, .ended: break
        }
        return [
            "name": .string(terminal.name), "prompt": prompt, "expects": .string(expects),
            "entered": Value(count: acceptedInputs[terminal.name, default: 0]),
            "reader": .string("\(terminal.reader)"), "isFront": .bool(terminal === front),
        ]
    }
}
