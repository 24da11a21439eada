"""The prompt names the fields of a pod that are accepted, but have no effect."""

from teacher import InFolder


def pod(name, fields="", container=""):
    spec = "{" + f"containers: [{{name: c, image: nginx, {container}}}], {fields}" + "}"
    return f"echo '{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {spec}}}' | kubectl apply -f -"


class PodFields(InFolder):
    def notes(self, *typed):
        return " ".join(self.kubarium("--no-state", typed=typed).replace("##", "").split())

    def test_a_seccomp_profile_that_logs_is_named(self):
        folder = "/var/lib/kubelet/seccomp"
        profile = "{type: Localhost, localhostProfile: loud.json}"
        text = '{"defaultAction": "SCMP_ACT_LOG"}'
        output = self.notes(
            f"echo '{text}' | ssh server5-node1 'mkdir {folder}; cat > {folder}/loud.json'",
            pod("loud", f"nodeName: server5-node1, securityContext: {{seccompProfile: {profile}}}"),
            "sleep 20; kubectl get pod loud",
        )
        self.assertIn("loud 1/1 Running", output)
        self.assertIn("seccomp: accepted, not simulated: SCMP_ACT_LOG in loud.json", output)

    def test_groups_devices_and_the_options_of_a_debugging_container_are_named(self):
        claim = "resourceClaims: [{name: d, resourceClaimName: d}]"
        debugger = "{name: d, image: busybox, securityContext: {seLinuxOptions: {level: s0}}}"
        output = self.notes(
            pod("a", "schedulingGroup: {podGroupName: g}"),
            pod("b", claim, container="resources: {claims: [{name: d}]}"),
            f"kubectl patch pod a --subresource=ephemeralcontainers -p 'spec: {{ephemeralContainers: [{debugger}]}}'",
        )
        for field in (
            "spec.schedulingGroup",
            "spec.containers[].resources.claims",
            "spec.ephemeralContainers[].securityContext.seLinuxOptions",
        ):
            self.assertIn("Pod: accepted, not simulated: " + field, output)

    def test_a_volume_that_kubarium_lacks_is_a_gap(self):
        volume = "{name: v, csi: {driver: secrets-store.csi.k8s.io}}"
        output = self.notes(pod("a", f"volumes: [{volume}]"), "sleep 10")
        self.assertRegex(output, "gap: .* volume source .*csi.* is not supported by Kubarium")
