import API
import Kinds

/// Removes duplicate owner references and warns the client.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/handlers/rest.go dedupOwnerReferences.
enum DuplicateOwners {
    /// Removes duplicate references, keeping the first of each, and warns if there were any.
    ///
    /// `when` names the step that found the duplicates, as in ` after mutating admission happens`.
    static func remove(
        from object: inout Value, when: String = "", warning warnings: WarningRecorder?
    ) {
        guard let owners = object["metadata"]["ownerReferences"].array, owners.count > 1 else {
            return
        }
        var kept = [Value]()
        var duplicates = [String]()
        for owner in owners {
            if kept.contains(owner) {
                duplicates.append(owner["uid"].string ?? "")
            } else {
                kept.append(owner)
            }
        }
        guard !duplicates.isEmpty else { return }
        object["metadata"]["ownerReferences"] = .array(kept)
        warnings?.add([
            ".metadata.ownerReferences contains duplicate entries\(when); API server dedups owner "
                + "references in 1.20+, and may reject such requests as early as 1.24; please fix "
                + "your requests; duplicate UID(s) observed: "
                + duplicates.joined(separator: ", ")
        ])
    }

    /// The value of `when` for duplicates that admission plugins or webhooks have added.
    static let afterAdmission = " after mutating admission happens"
}
