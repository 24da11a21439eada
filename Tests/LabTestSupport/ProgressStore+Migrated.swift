import Labs
import Migration
package import SavedWork

extension ProgressStore {
    /// Creates a store in the same way as the commands do.
    package init(folder: String, spareRoot: String? = nil) {
        self.init(folder: folder, spareRoot: spareRoot, formats: Migrator())
    }
}
