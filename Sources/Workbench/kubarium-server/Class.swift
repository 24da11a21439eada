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
            folder: pictureOnly ? nil : folder,
            limits: .init(learners: Int(learners), megabytes: Int(memory), seconds: Int(seconds)))
        settings.renewsKeys = newKeys
        do {
            try ClassServer.run(settings) {
                print($0)
                fflush(nil)
            }
        } catch { throw Failure("\(error)", code: 1) }
    }
}
