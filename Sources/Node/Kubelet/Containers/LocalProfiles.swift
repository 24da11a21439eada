import API
import Encoding
import Machine
import Simulation

/// Checks the `Localhost` seccomp or AppArmor profile that a container names.
///
/// Simulated programs make no system calls, so a profile cannot be enforced. A container with a restrictive profile
/// therefore does not start, unless its image is a stand-in. A profile that only logs system calls cannot change what
/// the container does, so the container starts and the user is told that the profile is not simulated.
enum LocalProfiles {
    private static let seccompDirectory = "/var/lib/kubelet/seccomp/"

    /// Why the container cannot be created; nil if it has no local profile, or if the profile denies nothing.
    static func problem(of container: Container, in pod: Pod, host: FileSystem, gaps: GapLog)
        -> String?
    {
        func localName(_ field: String) -> String? {
            let profile =
                container.value["securityContext"][field] ?? pod.spec.securityContext.value[field]
            return profile["localhostProfile"].string
        }
        if container.securityContext?.privileged == true { return nil }
        if let name = localName("appArmorProfile") {
            return
                "apparmor profile not found \(name): loading AppArmor profiles is not supported by Kubarium; use the type RuntimeDefault"
        }
        guard let name = localName("seccompProfile") else { return nil }
        let path = seccompDirectory + name
        guard let text = host.text(path) else {
            return
                "cannot load seccomp profile \(GoText.quoted(path)): open \(path): no such file or directory"
        }
        guard (try? JSONParser.parse(text))?["defaultAction"].string?.hasPrefix("SCMP_ACT_") == true
        else {
            return
                "decoding seccomp profile failed \(GoText.quoted(path)): it must be JSON with a defaultAction"
        }
        let actions = text.parts(between: "SCMP_ACT_").dropFirst()
        if actions.allSatisfy({ $0.hasPrefix("ALLOW") || $0.hasPrefix("LOG") }) {
            if actions.contains(where: { $0.hasPrefix("LOG") }) {
                gaps.note(.setting("SCMP_ACT_LOG in \(name)", owner: "seccomp"))
            }
            return nil
        }
        return
            "the seccomp profile \(name) denies system calls, which is not supported by Kubarium; use the type RuntimeDefault"
    }
}
