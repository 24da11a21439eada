import Cluster
import ContainerRuntime
import Labs
import Machine
import Phrases
import Session
import Settings
import Simulation
import Transcript

/// Tells the learner when a command needed a nonexistent image, or a feature that Kubarium does not
/// simulate (a `Gap`).
///
/// Each missing feature and each missing image is reported once.
final class GapReporter {
    private let session: LearnerSession
    private let progress: LabProgress
    private let texts: Texts
    private var reportedImages: Set<String> = []
    private var reportedGaps: Set<Gap> = []
    /// The position up to which this reporter has read the simulation's log of missing features.
    private var gapMark = 0

    init(_ session: LearnerSession, _ progress: LabProgress, _ texts: Texts) {
        self.session = session
        self.progress = progress
        self.texts = texts
    }

    /// Marks all missing features and images so far as reported, without showing them.
    func dismissAll() {
        reportedImages.formUnion(session.cluster.images.takeMissed().map(\.familiar))
        _ = takeGaps()
    }

    /// Returns a note for each missing feature or image that the command needed and that has not
    /// been reported yet.
    func remarks(on ended: EndedCommand, at terminal: SessionTerminal) -> [String] {
        let lacksKubectl =
            ended.command != nil && terminal.reader == .shellElsewhere
            && ended.result.output.contains {
                $0.contains(" kubectl: ") && $0.hasSuffix("not found")
            }
        let place = terminal.isInContainer ? texts.kubectlInContainer : texts.kubectlOnMachine
        var remarks = lacksKubectl ? [place] : []
        if ended.result.output.last?.contains("kubectl: maximum function nesting") == true {
            remarks.append(texts.kubectlCallsItself)
        }
        remarks += session.cluster.images.takeMissed()
            .filter { reportedImages.insert($0.familiar).inserted }.compactMap(remark(onMissing:))
        let gaps = takeGaps().filter { !$0.isShown(in: ended.result.output) }
        var settings: [(owner: String, names: [String])] = []
        for case .setting(let name, let owner) in gaps.map(\.gap) {
            if let place = settings.firstIndex(where: { $0.owner == owner }) {
                settings[place].names.append(name)
            } else {
                settings.append((owner, [name]))
            }
        }
        // In a drill, omit the notes about unsimulated features that a pod needs, because they
        // could reveal the hidden fault.
        let others = progress.lab?.drill == nil ? gaps.filter { !$0.isToldElsewhere } : []
        return remarks + settings.map { texts.notSimulated($1, of: $0) }
            + others.prefix(5).map(texts.gap)
    }

    /// Returns a note that says why no node can pull `image`. Returns nil if the lab uses that
    /// image on purpose, as a fault for the learner to find.
    private func remark(onMissing image: ImageReference) -> String? {
        let name = image.familiar
        let registry = session.cluster.images
        if session.cluster.machines.contains(where: { $0.hasDockerImage(name) }) {
            return registry.accepts(image)
                ? texts.unpushedImage(name) : texts.unpushedImage(name, as: image.onLocalRegistry)
        }
        let hasRepository = registry.offers.contains { $0.repository == image.repository }
        if progress.active.lab?.plants(image, hasRepository: hasRepository) == true { return nil }
        if hasRepository, name.hasPrefix("bitnami/") {
            return texts.mistypedImage(name, near: "bitnamilegacy" + name.drop { $0 != "/" })
        }
        return ImageList.repository(near: name, in: registry).map {
            texts.mistypedImage(name, near: $0)
        }
            ?? texts.noSuchImage(name)
    }

    /// Returns the missing features that have not been reported yet, and marks them as reported.
    func takeGaps() -> [GapLog.Entry] {
        let log = session.simulation.gaps
        return log.entries(since: exchange(&gapMark, with: log.mark)).withoutRepeats.filter {
            reportedGaps.insert($0.gap).inserted
        }
    }
}
