import Labs
import Migration
package import SavedWork

extension ProgressStore {
    /// A store as the commands make it.
    package init(folder: String, spareRoot: String? = nil) {
        self.init(folder: folder, spareRoot: spareRoot, formats: Migrator())
    }
}
