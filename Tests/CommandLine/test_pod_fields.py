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
        output = self.notes(
            f"""echo '{{"defaultAction": "SCMP_ACT_LOG"}}' | ssh server5-node1 'mkdir {folder}; cat > {folder}/loud.json'""",
            pod("loud", f"nodeName: server5-node1, securityContext: {{seccompProfile: {profile}}}"),
            "sleep 20; kubectl get pod loud",
        )
        self.assertIn("loud 1/1 Running", output)
        self.assertIn("seccomp: accepted, not simulated: SCMP_ACT_LOG in loud.json", output)
