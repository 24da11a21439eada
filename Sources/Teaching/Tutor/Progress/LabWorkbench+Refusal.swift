package import Labs
import Cluster
package import Session
import Simulation

extension LabWorkbench {
    /// Why `recording` cannot count for `lab`, as far as that needs no replay to be told.
    package func refusal(of recording: SessionRecording, in lab: Lab) -> Finding? {
        guard recording.seed == lab.seed else {
            return Finding(line: 2, message: texts.otherSeed(lab.seed), next: nil)
        }
        let nodes = (lab.profile?.topology ?? topology).nodes.count
        guard recording.nodeCount == nodes, recording.profile == lab.profile else {
            return Finding(line: 3, message: texts.otherCluster(nodes), next: nil)
        }
        guard recording.etcdMembers == lab.etcdMembers else {
            return Finding(line: 4, message: texts.otherEtcd(lab), next: nil)
        }
        let first = RecordingText(recording).head.count + 1
        guard recording.entries.starts(with: lab.prelude?.entries ?? []) else {
            return Finding(line: first, message: texts.headDeparts, next: nil)
        }
        let start = Simulation(seed: lab.seed).now
        let last = recording.entries.last?.instant ?? start
        guard last <= start.advanced(by: Session.Defaults.recordingSpan) else {
            return Finding(line: first, message: texts.headDeparts, next: nil)
        }
        return nil
    }

}
