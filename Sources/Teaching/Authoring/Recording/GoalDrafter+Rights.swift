import API
import Cluster
import Encoding
import Labs
import Session
import Simulation

/// Drafts goals for a step that grants or withdraws RBAC permissions. The goals check what a user
/// may do, not how the roles are written.
extension GoalDrafter {
    private typealias Right = RoleGrant.Right

    /// Sample permissions that distinguish the built-in roles, such as `view` and `edit`. These
    /// roles have too many permissions to check them all.
    private static let samples = [
        Right(verbs: ["list"], resource: "pods"), Right(verbs: ["get"], resource: "secrets"),
        Right(verbs: ["create"], resource: "deployments"),
        Right(verbs: ["create"], resource: "rolebindings"), everything,
    ]
    private static let everything = Right(verbs: ["*"], resource: "*")
    private static let allVerbs = ["get", "list", "watch", "create", "update", "patch", "delete"]
    /// The verbs that roles usually grant together.
    static let families = [["get", "list", "watch"], ["update", "patch"]]

    /// The role bindings that the step affects, because it has written the binding or its role.
    var grants: [RoleGrant] {
        let roles = histories.map { $0[0].subject }.filter { $0.kind.hasPart("Role") }
        if roles.isEmpty { return [] }
        return allGrants.filter { roles.contains($0.binding) || roles.contains($0.role) }
    }

    private var allGrants: [RoleGrant] {
        ["rolebindings", "clusterrolebindings"].flatMap { cluster.cachedObjects(called: $0) }
            .map { RoleGrant($0, in: cluster) }
    }

    /// The bindings that the step has deleted.
    var withdrawnGrants: [RoleGrant] {
        histories.filter {
            $0[0].subject.kind.hasSuffix("RoleBinding") && $0[$0.count - 1].stored == nil
        }.compactMap { $0[0].old as? Value }.map { RoleGrant($0, in: cluster) }
    }

    var rightsGoals: [DraftGoal] {
        let granted = grants.flatMap { grant in
            grant.holders.flatMap { holder in
                let samples = grant.isBuiltIn ? typicalRights(of: grant) : []
                return samples.map { allowance(of: $0, for: holder, in: grant) }
                    + limits(of: grant, for: holder)
            }
        }
        let withdrawn = withdrawnGrants.flatMap { grant in
            grant.holders.flatMap { holder in
                typicalRights(of: grant).map {
                    goal(that: holder, may: false, $0, in: grant.namespace, as: { .state($0) })
                }
            }
        }
        return granted + grants.compactMap(exclusionGoal) + withdrawn
    }

    /// Returns a goal that forbids giving anyone else the permissions of `grant`, for example
    /// through a binding to the group `system:authenticated`.
    ///
    /// The goal tests a made-up service account, which belongs to the same automatic groups as the grantee.
    private func exclusionGoal(of grant: RoleGrant) -> DraftGoal? {
        guard let holder = grant.holders.first, let right = typicalRights(of: grant).first else {
            return nil
        }
        let namespace = [holder.namespace, grant.namespace].first { !$0.isEmpty } ?? "default"
        let stranger = RoleGrant.Holder([
            "kind": "ServiceAccount", "name": "stranger", "namespace": .string(namespace),
        ])
        let asking = questions(whether: stranger, may: false, right, in: grant.namespace)
        let script = asking + "; " + extraSubjectScript(for: holder, in: grant)
        return DraftGoal(
            rule: .keep(StateCondition(command: script, test: .prints(StateCondition.nothing))),
            name: texts.either(
                "nobody else gets the rights of \(holder.name)", "其他人不会得到 \(holder.name) 的权限"))
    }

    /// Returns a script that prints a sentence if a binding names both `holder` and an unexpected subject. A subject is
    /// expected if the teacher has bound that subject to the same role, or in the same binding as `holder`.
    private func extraSubjectScript(for holder: RoleGrant.Holder, in grant: RoleGrant) -> String {
        let known = allGrants.filter { $0.role == grant.role || $0.holders.contains(holder) }
            .flatMap(\.holders).map(\.name).distinct
        let bindings =
            grant.namespace.isEmpty
            ? "clusterrolebindings" : "rolebindings" + namespaceFlag(grant.namespace)
        let names =
            #"kubectl get \#(bindings) -o jsonpath='{range .items[*]} {.subjects[*].name} {"\n"}{end}' 2>/dev/null"#
            + " | grep -F \(" \(holder.name) ".shellQuoted) | xargs -n1 echo"
            + " | grep -vxF \(known.map { "-e " + $0.shellQuoted }.joined(separator: " "))"
        return "for u in $(\(names)); do echo \"\(texts.alsoNamed("$u"))\"; exit; done"
    }

    /// Returns the permissions of `grant` that goals should check. Wildcards are replaced by
    /// concrete verbs and resources, so that the learner need not use wildcards.
    private func typicalRights(of grant: RoleGrant) -> [Right] {
        if grant.isBuiltIn {
            let samples = Self.samples.filter { grant.allows($0.verbs[0], on: $0.resource) }
            if !samples.isEmpty { return samples }
        }
        return grant.rights.flatMap { right in
            let resources =
                right.resource == "*" ? ["pods", "secrets", "deployments"] : [right.resource]
            return resources.map { resource in
                let verbs = Self.allVerbs.filter { Permission.isRequest($0, on: resource) }
                return Right(
                    verbs: right.verbs.contains("*") ? verbs : right.verbs, resource: resource,
                    objectName: right.objectName)
            }
        }
    }

    /// Returns a goal that requires `holder` to have `right`. The goal uses a `wait` rule, which is kept even if it
    /// held before the step. As a result, a step that only removes one verb still requires the other verbs.
    private func allowance(of right: Right, for holder: RoleGrant.Holder, in grant: RoleGrant)
        -> DraftGoal
    {
        goal(that: holder, may: true, right, in: grant.namespace, as: { .wait($0) })
    }

    /// The mistakes of omitting a verb that the teacher granted, or of adding a related verb (`families`).
    ///
    /// If the task names no verb, as in "may read", all verbs except `watch` and `patch` count as mentioned.
    var rightsMistakes: [Mistake] {
        grants.filter { !$0.isBuiltIn }.flatMap { grant in
            grant.holders.flatMap { holder in
                typicalRights(of: grant).flatMap { right -> [Mistake] in
                    let named = right.verbs.filter { $0 != "create" && task.has($0) }
                    let main = right.verbs.filter { !["watch", "patch"].contains($0) }
                    let mentioned =
                        named.isEmpty
                        ? (main.isEmpty ? right.verbs : main) : right.verbs.filter(task.has)
                    return Self.withFamilies(right.verbs, on: right.resource).map { verb in
                        var single = right
                        single.verbs = [verb]
                        let isGranted = right.verbs.contains(verb)
                        let allowed = allowance(of: single, for: holder, in: grant)
                        let denied = goal(
                            that: holder, may: false, single, in: grant.namespace, as: { .keep($0) }
                        )
                        let isMentioned = isGranted ? mentioned.contains(verb) : task.has(verb)
                        return Mistake(
                            text: (isGranted ? denied : allowed).name,
                            mention: isMentioned ? .value : .name,
                            demands: [isGranted ? allowed : denied])
                    }
                }
            }
        }
    }

    /// Returns `verbs`, and the other verbs of their families that exist for `resource`.
    private static func withFamilies(_ verbs: [String], on resource: String) -> [String] {
        (verbs + families.filter { $0.contains(where: verbs.contains) }.joined()).distinct
            .filter { Permission.isRequest($0, on: resource) }
    }

    /// Returns goals that limit the user or group `holder` to the permissions that `holder` has on
    /// the teacher's cluster.
    private func limits(of grant: RoleGrant, for holder: RoleGrant.Holder) -> [DraftGoal] {
        let own = allGrants.filter { $0.holders.contains(holder) }
        func denial(_ right: Right, in namespace: String) -> DraftGoal {
            goal(that: holder, may: false, right, in: namespace, as: { .keep($0) })
        }
        guard !own.contains(where: \.isBuiltIn) else {
            // Forbid each sample permission that this role lacks. If another binding grants that
            // permission on the teacher's cluster, `LabRecorder` drops that goal later.
            let lacking = Self.samples.filter { !grant.allows($0.verbs[0], on: $0.resource) }
            let elsewhere = grant.namespace.isEmpty ? [] : [denial(Self.samples[0], in: "")]
            return lacking.map { denial($0, in: grant.namespace) } + elsewhere
        }
        let permissions = own.flatMap { grant in
            grant.rights.map { right in
                Permission(
                    verbs: Self.withFamilies(right.verbs, on: right.resource),
                    resources: [right.resource],
                    namespace: grant.namespace.isEmpty ? "*" : grant.namespace)
            }
        }
        if permissions.isEmpty { return [] }
        let state = StateCondition(
            kind: holder.isGroup ? "group" : "user", name: holder.identity,
            test: .mayOnly(permissions.distinct))
        let noOthers = DraftGoal(
            rule: .state(state),
            name: texts.either("\(holder.name) has no other rights", "\(holder.name) 没有其他权限"),
            fallbacks: [denial(Self.everything, in: grant.namespace)])
        // The goal above ignores `resourceNames`. So if a permission is limited to named objects,
        // also forbid it for the resource as a whole.
        let otherObjects = grant.rights.filter { $0.objectName != nil }.map {
            let verbs = Self.withFamilies($0.verbs, on: $0.resource)
            return denial(Right(verbs: verbs, resource: $0.resource), in: grant.namespace)
        }
        return [noOthers] + otherObjects
    }

    // MARK: - Asking the server

    /// Returns a goal that requires each verb of `right` to be allowed, or denied, for `holder`.
    /// The goal asks `kubectl auth can-i`.
    private func goal(
        that holder: RoleGrant.Holder, may isAllowed: Bool, _ right: Right, in namespace: String,
        as rule: (StateCondition) -> DraftGoal.Rule
    ) -> DraftGoal {
        let state = StateCondition(
            command: questions(whether: holder, may: isAllowed, right, in: namespace),
            test: .prints(StateCondition.nothing))
        let action = right.verbs.joined(separator: ", ") + " " + right.target
        return DraftGoal(
            rule: rule(state),
            name: texts.rightName(
                holder.name, isAllowed: isAllowed, right == Self.everything ? nil : action,
                in: namespace))
    }

    /// Returns a script that runs `kubectl auth can-i` for each verb of `right`. It prints nothing
    /// if all answers are as expected. Otherwise it prints a sentence that `check` shows to the
    /// learner.
    private func questions(
        whether holder: RoleGrant.Holder, may isAllowed: Bool, _ right: Right, in namespace: String
    ) -> String {
        let parts =
            right.resource.hasPrefix("/") ? [right.resource] : right.resource.parts(between: "/")
        func word(_ text: String) -> String { text.contains("*") ? text.shellQuoted : text }
        let target =
            word(parts[0] + (right.objectName.map { "/" + $0 } ?? ""))
            + parts.dropFirst().map { " --subresource=" + word($0) }.joined()
        let asker = (holder.isGroup ? "--as=somebody --as-group=" : "--as=") + word(holder.identity)
        let scope = namespace.isEmpty ? " -A" : namespaceFlag(namespace)
        let sentence = texts.rightName(
            texts.holder(holder.name, ofKind: holder.kind), isAllowed: !isAllowed,
            right == Self.everything ? nil : "$v " + right.target, in: namespace)
        return "for v in \(right.verbs.map(word).joined(separator: " ")); do "
            + "kubectl auth can-i -q \"$v\" \(target) \(asker)\(scope) 2>/dev/null "
            + "\(isAllowed ? "||" : "&&") { echo \"\(sentence)\"; exit; }; done"
    }
}
