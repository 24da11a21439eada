package import Cluster
import Encoding
import Session

/// The part of `labs/legacy` that the prompt needs to go on with an earlier session. `Legacy` reads the rest.
extension LabLibrary {
    /// The folder with what is kept of `release`.
    package func folder(of release: Release) -> String {
        shared("legacy") + "/release-\(release.number)"
    }

    /// The profile that `lab` had before there were seals, if it has a built-in one that has changed since.
    package func earlierProfile(for lab: Lab) -> Profile? {
        guard let profile = lab.profile else { return nil }
        let today = LabFolder(trusted: home)
        let then = LabFolder(trusted: folder(of: .lastWithoutSeals))
        let path = then.files(below: "labs/profiles/").map { "labs/profiles/" + $0 }.first {
            (try? Profile(parsing: SavedText.text(today.bytes($0)))) == profile
        }
        return path.flatMap { try? Profile(parsing: then.text($0)) }
    }

    /// The value of `Topology.earlierManifests` for a cluster with the earlier behaviour.
    package var earlierManifests: [String: String] {
        let folder = LabFolder(trusted: folder(of: .lastWithoutStamps))
        var manifests: [String: String] = [:]
        for name in folder.files(below: "manifests/") {
            manifests[name.droppingSuffix(".yaml")] = try? folder.text("manifests/" + name)
        }
        return manifests
    }
}
