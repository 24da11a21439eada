import Encoding
import Kubeadm
import Machine
import Simulation

/// Saving a cluster to its data folder, and restoring it.
extension Cluster {
    /// Writes the changed files and images to the data folder; does nothing if there is no data folder.
    ///
    /// Returns an error message if writing fails. The cluster also saves automatically whenever its
    /// simulation pauses. Call this to get the result, or after changing files from outside.
    package func saveDisks() -> String? {
        do { try disks?.save() } catch { return error.description }
        return nil
    }

    /// Sets the handler that is called when automatic saves start to fail. Call it after `boot`.
    package func onSaveFailure(_ report: @escaping @Sendable (String) -> Void) {
        disks?.onFailure(report)
    }

    /// Restores the machines' files from the data folder, and turns on automatic saving.
    func restoreDisks(from directory: String) throws(ClusterError) {
        let kept = try KeptDisks(directory: directory, self)
        disks = kept
        simulation.onCheckpoint { kept.checkpoint() }
        for (component, flag) in ControlPlanePods.chosenFlags(topology) {
            let path = "\(ControlPlanePods.directory)/\(component).yaml"
            guard controlPlane.files.text(path)?.hasPart(flag) != true else { continue }
            addStartNote("\(flag) has no effect: \(path) was changed, and stays as it is")
        }
    }
}
