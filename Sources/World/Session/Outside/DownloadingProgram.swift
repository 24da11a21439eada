import Machine
import Userland

/// Wraps a program of the learner's shells so that it may download real files. Pods and services
/// use the unwrapped program.
struct DownloadingProgram: Applet {
    static let usage = ""
    private static let names = ["curl", "helm", "kubectl", "wget"]

    private let program: any Program
    private let downloads: SessionDownloads

    static func wrapPrograms(in catalog: inout ProgramCatalog, for downloads: SessionDownloads) {
        for name in names {
            catalog[name] = catalog[name].map { Self(program: $0, downloads: downloads) }
        }
    }

    var help: String { (program as? any Applet)?.help ?? Self.usage }

    func main(_ call: Call) async -> Int32 {
        await downloads.permitting(call.process) { await program.run(call.process) }
    }
}
