import API
import TestSupport
import Testing

@testable import Settings

/// Records what Kubarium does with each field of a pod's spec, so that none is silently ignored.
@Suite("The fields of a pod", .contained)
struct PodFieldTests {
    private enum Treatment: String {
        /// The field has the same effect as upstream. Each of its subfields needs a treatment too.
        case acts
        /// The field is a template that is copied into another object, which owns its subfields.
        case copied
        /// The kubelet does not start the pod, and names the field.
        case refused
        /// The API server rejects it here, as upstream's does.
        case forbidden
        /// The field cannot change any result. The prompt reports it through `UnsimulatedFields`.
        case announced
    }

    /// Each type, followed by treatments and the fields that get them.
    private static let table = """
        PodSpec acts: volumes initContainers containers ephemeralContainers restartPolicy
          terminationGracePeriodSeconds activeDeadlineSeconds dnsPolicy nodeSelector
          serviceAccountName serviceAccount automountServiceAccountToken nodeName hostNetwork
          hostPID hostIPC shareProcessNamespace securityContext hostname subdomain affinity
          schedulerName tolerations hostAliases priorityClassName priority dnsConfig readinessGates
          runtimeClassName enableServiceLinks preemptionPolicy overhead topologySpreadConstraints
          setHostnameAsFQDN os hostUsers schedulingGates resourceClaims resources hostnameOverride
          announced: imagePullSecrets schedulingGroup
        HostAlias acts: ip hostnames
        PodDNSConfig acts: nameservers searches options
        PodDNSConfigOption acts: name value
        PodOS acts: name
        PodReadinessGate acts: conditionType
        PodResourceClaim acts: name resourceClaimName resourceClaimTemplateName

        Container acts: name image command args workingDir ports envFrom env resources resizePolicy
          restartPolicy restartPolicyRules volumeMounts livenessProbe readinessProbe startupProbe
          lifecycle terminationMessagePath terminationMessagePolicy imagePullPolicy securityContext
          stdin stdinOnce tty announced: volumeDevices
        EphemeralContainer acts: name image command args workingDir envFrom env volumeMounts
          terminationMessagePath terminationMessagePolicy imagePullPolicy securityContext stdin
          stdinOnce tty targetContainerName announced: volumeDevices
          forbidden: ports resources resizePolicy restartPolicy restartPolicyRules livenessProbe
          readinessProbe startupProbe lifecycle
        ContainerPort acts: name hostPort containerPort protocol hostIP
        ContainerResizePolicy acts: resourceName restartPolicy
        ContainerRestartRule acts: action exitCodes
        ContainerRestartRuleOnExitCodes acts: operator values
        ResourceRequirements acts: limits requests announced: claims

        EnvVar acts: name value valueFrom
        EnvVarSource acts: fieldRef resourceFieldRef configMapKeyRef secretKeyRef fileKeyRef
        EnvFromSource acts: prefix configMapRef secretRef
        ConfigMapEnvSource acts: name optional
        SecretEnvSource acts: name optional
        ConfigMapKeySelector acts: name key optional
        SecretKeySelector acts: name key optional
        FileKeySelector acts: volumeName path key optional
        ObjectFieldSelector acts: apiVersion fieldPath
        ResourceFieldSelector acts: containerName resource divisor

        Probe acts: exec httpGet tcpSocket grpc initialDelaySeconds timeoutSeconds periodSeconds
          successThreshold failureThreshold terminationGracePeriodSeconds
        Lifecycle acts: postStart preStop stopSignal
        LifecycleHandler acts: exec httpGet tcpSocket sleep
        ExecAction acts: command
        HTTPGetAction acts: path port host scheme httpHeaders
        HTTPHeader acts: name value
        TCPSocketAction acts: port host
        GRPCAction acts: port service
        SleepAction acts: seconds

        PodSecurityContext acts: runAsUser runAsGroup runAsNonRoot supplementalGroups
          supplementalGroupsPolicy fsGroup fsGroupChangePolicy sysctls seccompProfile appArmorProfile
          announced: seLinuxOptions windowsOptions seLinuxChangePolicy
        SecurityContext acts: capabilities privileged runAsUser runAsGroup runAsNonRoot
          readOnlyRootFilesystem allowPrivilegeEscalation seccompProfile appArmorProfile
          announced: seLinuxOptions windowsOptions procMount
        Capabilities acts: add drop
        Sysctl acts: name value
        SeccompProfile acts: type localhostProfile
        AppArmorProfile announced: type refused: localhostProfile

        Volume acts: name hostPath emptyDir secret nfs persistentVolumeClaim downwardAPI configMap
          projected ephemeral image
          refused: gcePersistentDisk awsElasticBlockStore gitRepo iscsi glusterfs rbd flexVolume
          cinder cephfs flocker fc azureFile vsphereVolume quobyte azureDisk photonPersistentDisk
          portworxVolume scaleIO storageos csi
        VolumeMount acts: name readOnly mountPath subPath subPathExpr
          announced: recursiveReadOnly mountPropagation
        HostPathVolumeSource acts: path type
        EmptyDirVolumeSource acts: medium sizeLimit
        NFSVolumeSource acts: server path readOnly
        ImageVolumeSource acts: reference pullPolicy
        PersistentVolumeClaimVolumeSource acts: claimName readOnly
        EphemeralVolumeSource acts: volumeClaimTemplate
        PersistentVolumeClaimTemplate copied: metadata spec
        SecretVolumeSource acts: secretName items defaultMode optional
        ConfigMapVolumeSource acts: name items defaultMode optional
        KeyToPath acts: key path mode
        DownwardAPIVolumeSource acts: items defaultMode
        DownwardAPIVolumeFile acts: path fieldRef resourceFieldRef mode
        ProjectedVolumeSource acts: sources defaultMode
        VolumeProjection acts: secret downwardAPI configMap serviceAccountToken
          refused: clusterTrustBundle podCertificate
        SecretProjection acts: name items optional
        ConfigMapProjection acts: name items optional
        DownwardAPIProjection acts: items
        ServiceAccountTokenProjection acts: audience expirationSeconds path

        Affinity acts: nodeAffinity podAffinity podAntiAffinity
        NodeAffinity acts: requiredDuringSchedulingIgnoredDuringExecution
          preferredDuringSchedulingIgnoredDuringExecution
        NodeSelector acts: nodeSelectorTerms
        NodeSelectorTerm acts: matchExpressions matchFields
        NodeSelectorRequirement acts: key operator values
        PreferredSchedulingTerm acts: weight preference
        PodAffinity acts: requiredDuringSchedulingIgnoredDuringExecution
          preferredDuringSchedulingIgnoredDuringExecution
        PodAntiAffinity acts: requiredDuringSchedulingIgnoredDuringExecution
          preferredDuringSchedulingIgnoredDuringExecution
        WeightedPodAffinityTerm acts: weight podAffinityTerm
        PodAffinityTerm acts: labelSelector namespaces topologyKey namespaceSelector matchLabelKeys
          mismatchLabelKeys
        LabelSelector acts: matchLabels matchExpressions
        LabelSelectorRequirement acts: key operator values
        Toleration acts: key operator value effect tolerationSeconds
        TopologySpreadConstraint acts: maxSkew topologyKey whenUnsatisfiable labelSelector
          minDomains nodeAffinityPolicy nodeTaintsPolicy matchLabelKeys
        PodSchedulingGate acts: name
        """

    /// Keyed by type and field, such as `PodSpec.hostname`.
    private var treatments: [String: Treatment] = [:]

    init() {
        var type = ""
        var treatment: Treatment?
        for word in Self.table.split(whereSeparator: \.isWhitespace) {
            if word.hasSuffix(":") {
                treatment = Treatment(rawValue: String(word.dropLast()))
            } else if word.first?.isUppercase == true {
                type = String(word)
            } else {
                treatments["\(type).\(word)"] = treatment
            }
        }
    }

    /// Returns a type's fields, and the subfields of each field marked `acts`. `key` is a key of `treatments`.
    private func fields(of name: String = "core/v1.PodSpec", at path: String = "spec") throws
        -> [(key: String, path: String)]
    {
        let type = try #require(Schema.shared.type(named: name))
        return try type.fields.flatMap { field -> [(key: String, path: String)] in
            let own = (
                key: "\(name.split(separator: ".").last ?? "").\(field.name)",
                path: "\(path).\(field.name)"
            )
            guard treatments[own.key] == .acts, let inner = field.type.objectName else {
                return [own]
            }
            let isList = field.type == .array(.object(inner))
            return try [own] + fields(of: inner, at: own.path + (isList ? "[]" : ""))
        }
    }

    @Test("each field of the schema has a treatment, and each treatment has a field")
    func complete() throws {
        let keys = Set(try fields().map(\.key))
        #expect(
            keys.subtracting(treatments.keys).sorted() == [],
            "make these fields act, or refuse or announce them; then add them to the table")
        #expect(Set(treatments.keys).subtracting(keys).sorted() == [])
    }

    @Test("the prompt names each announced field, wherever in the spec it can occur")
    func announced() throws {
        // An entry with a value, such as `protocol: SCTP`, means that only this value is not simulated.
        let named = UnsimulatedFields.all[0].names.map { String($0.prefix { $0 != ":" }) }
        let all = try fields()
        let announced = all.filter { treatments[$0.key] == .announced }.map(\.path)
        // The API server forbids claims in the pod's own resources.
        #expect(Set(announced).subtracting(named) == ["spec.resources.claims"])
        #expect(Set(named).subtracting(all.map(\.path)).sorted() == [])
    }
}
