/// A process's user and capabilities, which determine what the kernel allows the process to do with a file.
///
/// Upstream: Linux credentials(7), chown(2) and chmod(2).
package struct Credentials: Sendable {
    package let user: SimulatedMachine.User
    /// Empty unless the user is root. Kubernetes sets no ambient capabilities, so `capabilities.add` affects only root.
    package let capabilities: CapabilitySet

    package init(_ user: SimulatedMachine.User, _ privileges: SimulatedMachine.Privileges) {
        self.user = user
        capabilities = user.id == 0 ? CapabilitySet(boundedBy: privileges) : []
    }

    /// Whether the process may read and write regardless of permission bits.
    package var overridesPermissions: Bool { capabilities.contains(.dacOverride) }

    /// Whether the user has the permission bits `wanted` (4, 2, 1) on a file.
    package func allows(_ status: FileStatus, _ wanted: UInt16) -> Bool {
        if overridesPermissions {
            return wanted != 1 || status.kind == .directory || status.mode & 0o111 != 0
        }
        let shift: UInt16 = status.user == user.id ? 6 : isMember(of: status.group) ? 3 : 0
        return (status.mode >> shift) & wanted == wanted
    }

    /// Whether `chmod` may change the file.
    package func mayChangeMode(of status: FileStatus) -> Bool {
        status.user == user.id || capabilities.contains(.fileOwner)
    }

    /// Whether `chown` may give the file to `owner` and `group`. Without CHOWN, the file's owner
    /// may only choose a group of which the owner is a member.
    package func mayGive(_ status: FileStatus, to owner: Int, group: Int) -> Bool {
        capabilities.contains(.chown)
            || status.user == user.id && owner == user.id
                && (group == status.group || isMember(of: group))
    }

    /// Whether this process may signal a process that has the credentials `target`. See kill(2).
    package func maySignal(_ target: Credentials) -> Bool {
        user.id == target.user.id || capabilities.contains(.kill)
    }

    /// Whether this process may see the variables and files of a process with the credentials `target`. See ptrace(2).
    func mayInspect(_ target: Credentials) -> Bool {
        capabilities.contains(.trace)
            || user.id == target.user.id && capabilities.isSuperset(of: target.capabilities)
    }

    private func isMember(of group: Int) -> Bool {
        group == user.groupID || user.supplementalGroups.contains(group)
    }
}

/// An action that the container's security settings denied while a server started. The `why` command explains it.
package enum Denial: Sendable, Hashable {
    /// A write in `directory`, which is on a read-only root or volume.
    case readOnly(directory: String)
    /// A write in `directory`, whose permissions do not allow `user` to write.
    case permission(directory: String, user: Int)
    /// A change of the mode of `directory`, which does not belong to `user`.
    case ownership(directory: String, user: Int)
    /// Missing capabilities. The denied action needs the first one, and later startup steps need the others.
    case capabilities([String])
    /// A port below `Privileges.firstUnprivilegedPort`.
    case port(Int)
}
