import Client
import Machine
import Userland

extension Process {
    /// The log that `--v` asks for; nil without that flag.
    var log: Klog.Output? {
        flag("v").last.flatMap { Int($0) }.map { Klog.Output(verbosity: $0, simulation, to: error) }
    }
}
