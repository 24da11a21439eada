import API
import Kinds
import Simulation

/// The rules for deletion: what happens to an object between the request and its removal.
///
/// ```
///             graceful (a pod on a node)          finalizers left          neither
///  DELETE ──▶ deletionTimestamp = now + grace ──▶ waits for its owners ──▶ gone
///             the kubelet deletes again with 0    each removes its own
/// ```
/// The functions are pure: they only compute the new object.
///
/// Upstream: kubernetes apiserver/pkg/registry/rest/delete.go BeforeDelete.
enum Deletion {
    static let foregroundFinalizer = "foregroundDeletion"
    static let orphanFinalizer = "orphan"

    enum Grace: Sendable {
        /// The kind has no graceful deletion.
        case none
        /// The object has just been marked for deletion, or its grace period was shortened.
        case marked
        /// The object was already marked for deletion, and nothing changes.
        case pending
    }

    /// Marks `object` as being deleted if its kind supports graceful deletion.
    static func mark(
        _ object: inout Value, options: DeleteOptions, strategy: any Strategy,
        now: SimulatedInstant
    ) -> Grace {
        let metadata = object["metadata"]
        if let end = metadata["deletionTimestamp"].string.flatMap({ CivilTime(rfc3339: $0) }) {
            guard let present = metadata["deletionGracePeriodSeconds"].int else { return .none }
            // The grace period may only be shortened.
            guard let wanted = options.gracePeriodSeconds, wanted < present else { return .pending }
            let requested = end.instant.advanced(by: .seconds(-present))
            setDeletion(&object, at: requested.advanced(by: .seconds(wanted)), grace: wanted)
            return .marked
        }
        guard
            let grace = strategy.gracePeriodSeconds(
                for: object, requested: options.gracePeriodSeconds)
        else { return .none }
        setDeletion(&object, at: now.advanced(by: .seconds(grace)), grace: grace)
        raiseGeneration(&object)
        return .marked
    }

    /// Marks an object as deleted if only its finalizers delay its removal.
    static func markAsDeleting(_ object: inout Value, now: SimulatedInstant) {
        let metadata = object["metadata"]
        raiseGeneration(&object)
        if metadata["deletionTimestamp"].string == nil {
            setDeletion(&object, at: now, grace: 0)
        } else if metadata["deletionGracePeriodSeconds"].int ?? 1 != 0 {
            object["metadata"]["deletionGracePeriodSeconds"] = 0
        }
    }

    /// The finalizers that the object has after a delete request with this propagation policy.
    ///
    /// If the request has no policy, the existing finalizers determine it. Failing that, the kind's default applies.
    static func finalizers(
        _ present: [String], _ propagation: DeleteOptions.Propagation?, orphansByDefault: Bool
    ) -> [String] {
        guard let propagation else {
            let isDecided =
                present.contains(foregroundFinalizer) || present.contains(orphanFinalizer)
            return isDecided || !orphansByDefault ? present : present + [orphanFinalizer]
        }
        var finalizers = present.filter { $0 != foregroundFinalizer && $0 != orphanFinalizer }
        switch propagation {
        case .foreground: finalizers.append(foregroundFinalizer)
        case .orphan: finalizers.append(orphanFinalizer)
        case .background: break
        }
        return Set(finalizers) == Set(present) ? present : finalizers
    }

    /// Whether an object that is being deleted has no finalizers and no grace period left after an update.
    static func isFinished(_ object: Value, old: Value, strategy: any Strategy) -> Bool {
        let metadata = object["metadata"]
        guard metadata["deletionTimestamp"].string != nil,
            (metadata["finalizers"].array ?? []).isEmpty
        else { return false }
        if strategy.isHeld(object) { return false }
        // A pod in its grace period is removed by its kubelet, not by an update.
        return old["metadata"]["deletionGracePeriodSeconds"].int ?? 0 == 0
    }

    private static func setDeletion(
        _ object: inout Value, at instant: SimulatedInstant, grace: Int
    ) {
        object["metadata"]["deletionTimestamp"] = .string(CivilTime(instant).rfc3339)
        object["metadata"]["deletionGracePeriodSeconds"] = .int(Int64(grace))
    }

    private static func raiseGeneration(_ object: inout Value) {
        guard let generation = object["metadata"]["generation"].int, generation > 0,
            object["metadata"]["deletionTimestamp"].string == nil
                || object["metadata"]["deletionGracePeriodSeconds"].int != nil
        else { return }
        object["metadata"]["generation"] = .int(Int64(generation.addingOrClamped(1)))
    }
}
