import Classroom
import Commands
import Encoding
import Foundation
import Labs

extension ClassCommand {
    func perform() throws {
        if let listen, [nil, .any].contains(IPv4Address(listen)) {
            throw Failure(
                "--listen takes one IPv4 address of this machine; `hostname -I` shows them")
        }
        var settings = ClassSettings(
            library: try language.library(), address: listen, port: Int(port),
            folder: try folderOutsideCourse(),
            limits: .init(learners: Int(learners), megabytes: Int(memory), seconds: Int(seconds)))
        settings.renewsKeys = newKeys
        settings.wantsOneSeed = oneSeed
        try serve(settings)
    }
}

extension PictureCommand {
    func perform() throws {
        try serve(
            ClassSettings(
                library: try language.library(), address: nil, port: 0, folder: nil,
                limits: .init(learners: 1, megabytes: 0, seconds: 0)))
    }
}

extension WebCommand {
    func perform() throws {
        guard IPv4Address(listen) != nil else {
            throw Failure(
                "--listen takes an IPv4 address of this machine, or 0.0.0.0 in a container")
        }
        // The machine is the learner's own, so only a runaway session is stopped.
        var settings = ClassSettings(
            library: try language.library(), address: nil, port: Int(port), folder: nil,
            limits: .init(learners: 1, megabytes: 4000, seconds: 600))
        settings.ownState = try stateFolder()
        settings.host = listen
        if let learner, let classWord { settings.ownEnrolment = (learner, classWord) }
        try serve(settings)
    }
}

private func serve(_ settings: ClassSettings) throws {
    do {
        try ClassServer.run(settings) {
            print($0)
            fflush(nil)
        }
    } catch { throw Failure("\(error)", code: 1) }
}
