/// All commands of kubectl, in the order in which its help lists them.
enum CommandTree {
    static let root = CommandSpec(
        "kubectl", summary: "kubectl controls the Kubernetes cluster manager.",
        subcommands: work + KubectlInformation.specs + refused)

    private static let work: [CommandSpec] =
        [
            KubectlCreate.spec, KubectlRun.spec, KubectlGet.spec, KubectlDelete.spec,
            KubectlLogs.spec,
            KubectlAttach.spec, KubectlExec.spec, KubectlPortForward.spec, KubectlProxy.spec,
            KubectlCopy.spec, KubectlPatch.spec,
            KubectlLabel.label,
            KubectlLabel.annotate, KubectlEdit.spec, KubectlDescribe.spec, KubectlDiff.spec,
            KubectlApply.spec,
            KubectlReplace.spec,
            KubectlWait.spec, KubectlScale.spec, KubectlAutoscale.spec, KubectlExpose.spec,
            KubectlSet.spec,
            KubectlRollout.spec, KubectlCertificate.spec, KubectlDebug.spec, KubectlAuth.spec,
            KubectlConfigCommand.spec, KubectlExplain.spec, KubectlCompletion.spec,
        ] + KubectlNodes.specs + KubectlEvents.specs + [KubectlTop.spec, Kustomizer.spec]

    /// Commands that only report that they are not supported.
    private static let refused: [CommandSpec] = [

        .refused(
            "plugin", summary: "Provides utilities for interacting with plugins",
            why: "there are no plugins"),
        .refused(
            "kuberc", summary: "Manage kuberc configuration files", why: "use aliases of the shell"),
    ]
}
