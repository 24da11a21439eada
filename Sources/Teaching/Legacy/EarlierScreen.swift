package import Labs
package import Tutor

/// What a text without stamps is tried on if it fails today: it may be a screen of release 1 or 2.
package struct EarlierScreen {
    /// The lab as the releases without seals had it; today's if they had none.
    package let lab: Lab
    /// Its clusters act as those of releases 1 and 2 did.
    package let workbench: LabWorkbench

    /// For a text that has failed in today's `lab`.
    package init(of lab: Lab, _ workbench: LabWorkbench) {
        self.lab = workbench.library.flatMap { EarlierLabs($0).lab(like: lab) } ?? lab
        self.workbench = workbench.withEarlierCluster
    }
}
