"""What Kubarium lacks is named, however a script hides the message about it."""

import itertools
import json
import re

from teacher import InFolder

STEP = {"text": "step.md", "verify": "verify.sh"}
# A command that meets a gap, and what must be said of it.
KINDS = {
    "refusal": ("helm registry login a", "the command registry is not supported by Kubarium"),
    "program": ("python3 -c 1", "python3: not supported by Kubarium"),
    "path": ("/usr/bin/perl -e 1", "perl: not supported by Kubarium"),
    "syntax": ("echo ${HOME@A}", "the operator @A is not supported by Kubarium"),
    "host": ("helm repo add a https://argoproj.github.io/argo-helm", "argoproj.github.io is not in Kubarium's"),
    "registry": ("helm pull oci://example.org/c", "example.org/c is not in Kubarium's simulated"),
    "value": ("helm template oci://ghcr.io/traefik/helm/traefik --set tracing.on=1", "not simulated: tracing.on"),
    "file": ("curl -s https://raw.githubusercontent.com/a/b/c/d.yaml", "a/b/c/d.yaml is not in Kubarium's simulated"),
    "chart": ("helm pull kafka --repo https://charts.bitnami.com/bitnami", "bitnami/kafka is not in Kubarium's"),
    "package": ("apt-get install -y cowsay", "package cowsay"),
    "unknown": ("conftest --version", "program or package conftest"),
    "guard": ("command -v ruby", "program or package ruby"),
    "which": ("which bats", "program or package bats"),
    "image": ("docker pull tea/pot", "tea/pot is not in Kubarium's registries"),
    "etcd": (
        "curl -s https://github.com/etcd-io/etcd/releases/download/v3.5.9/etcd-v3.5.9-linux-amd64.tar.gz",
        "has delivered version 3.5.2",
    ),
    "setting": ("sysctl -w net.ipv4.ip_forward=0", "net.ipv4.ip_forward"),
    "version": (
        "curl -s https://raw.githubusercontent.com/projectcalico/calico/v3.99.0/manifests/calico.yaml",
        "has delivered version 3.25.0",
    ),
}
HIDINGS = {
    "redirection": "eval '{}' >/dev/null 2>&1; true",
    "or-true": "eval '{}' 2>/dev/null >/dev/null || true",
    "subshell": "x=$(eval '{}' 2>&1); (exit 0)",
    "job": "(sleep 1; eval '{}') &>/dev/null & wait",
    "script": "echo '{}' > /tmp/s; echo true >> /tmp/s; bash /tmp/s &>/tmp/log; true",
}
IN_PODS = {
    "python:3.12 -- python3 /app/server.py": "on p0: python programs are not supported by Kubarium",
    "busybox -- sh -c 'ln a b 2>/dev/null; sleep 99'": "on p1: ln: hard links are not supported by Kubarium",
    "busybox -- sh -c 'wget -q http://home.cern.ch 2>&-; sleep 99'": "home.cern.ch is not in Kubarium's simulated",
    "nicolaka/netshoot -- sh -c 'iperf3 -v 2>&-; sleep 99'": "on p3: iperf3: not supported by Kubarium",
    "tea/pot": "tea/pot is not in Kubarium's registries",
}


def in_one_line(shown: str) -> str:
    return re.sub(r"\n## +", " ", shown)


class GapTests(InFolder):
    def test_each_kind_of_gap_is_named_behind_each_way_of_hiding_it(self):
        for hiding, form in HIDINGS.items():
            script = "\n".join(form.format(command) for command, _ in KINDS.values())
            self.scenario(hiding, {"setup.sh": script}, intro={"background": "setup.sh"})
            opened, linted = self.kubarium("run", hiding), self.kubarium("lint", hiding, code=1)
            for (kind, (_, words)), shown in itertools.product(KINDS.items(), [opened, linted]):
                with self.subTest(hiding=hiding, kind=kind):
                    self.assertRegex(in_one_line(shown), f"gap: .*{re.escape(words)}")

    def test_lint_names_each_outside_address_that_a_silent_set_up_cannot_reach(self):
        outside = ["files.example.com", "get.tea.ai", "tea.invalid", "203.0.113.7:8080"]
        inside = ["node07", "web.shop.svc.cluster.local", "10.96.0.77"]
        script = "exec 2>/dev/null\n" + "".join(f"curl -m 1 {address} || :\n" for address in outside + inside)
        files = {"setup.sh": script, "step.md": "Do it.", "verify.sh": "curl -m 1 shop.example.com"}
        self.scenario("s", files, intro={"background": "setup.sh"}, steps=[STEP])
        named = re.findall(r"gap: (?:setup.sh, line \d+: )?(\S+) is not in", self.kubarium("lint", "s", code=1))
        self.assertEqual(named, outside)

    def test_a_gap_of_a_pod_is_named_at_the_prompt_by_why_by_check_and_by_lint(self):
        script = "\n".join(f"kubectl run p{place} --image={pod}" for place, pod in enumerate(IN_PODS))
        files = {"setup.sh": script, "step.md": "Do it.", "verify.sh": "echo no answer; exit 1"}
        self.scenario("s", files, intro={"background": "setup.sh"}, steps=[STEP])
        shown = in_one_line(self.kubarium("run", "s", typed=["sleep 30", "why pod/p1", "check"]))
        waited, why, checked = re.split(r"\$ (?:why pod/p1|check)", shown)
        for words, text in itertools.product(IN_PODS.values(), [waited, checked, self.kubarium("lint", "s", code=1)]):
            self.assertIn(words, text)
        self.assertRegex(why, "gap +on p1: ln: hard links")
        self.assertNotIn("python", why)
        self.assertRegex(checked, "no answer.*may be the cause")

    def test_a_checker_that_meets_a_gap_does_not_blame_the_learner_who_can_go_on(self):
        checker = "true\npython3 -c 'print(1)' >/dev/null 2>&1 || { echo Your file is wrong; exit 1; }"
        files = {"step.md": "Write it.", "verify.sh": checker, "two.sh": "true"}
        self.scenario("s", files, steps=[STEP, {"title": "Two", "verify": "two.sh"}])
        shown = in_one_line(self.kubarium("run", "s", typed=["check", "skip anyway", "check"]))
        self.assertRegex(shown, "cannot be judged here.*verify.sh, line 2: python3: not supported.*skip anyway")
        self.assertIn("5/10 points", shown)

    def test_a_late_job_and_a_checker_that_passes_name_their_gaps_and_a_learners_own_is_no_cause(self):
        files = {"setup.sh": "(sleep 20; perl -v) &>/dev/null &", "verify.sh": "! python3 -V 2>&-", "step.md": "Go."}
        self.scenario("late", files, intro={"background": "setup.sh"}, steps=[STEP])
        shown = in_one_line(self.kubarium("run", "late", typed=["sleep 30", "check"]))
        self.assertRegex(shown, r"(?s)sleep 30 gap: setup.sh.*perl.*check The checker has passed, but.*python3")
        self.assertIn("perl: not supported", self.kubarium("lint", "late", code=1))
        self.scenario("sound", {"step.md": "Go.", "verify.sh": "false"}, steps=[STEP])
        self.assertNotIn("gap", self.kubarium("run", "sound", typed=["python3 -V", "check"]))

    def test_the_prompt_names_a_hidden_gap_once_and_does_not_repeat_a_message_on_the_screen(self):
        typed = ["perl -v", "ruby -v 2>/dev/null", "ruby -v 2>/dev/null", "curl -s shop.example.com", "nosuch 2>&-"]
        shown = in_one_line(self.kubarium("--no-state", typed=typed, code=127))
        self.assertEqual(re.findall(r"gap: (\S+ \S+)", shown), ["on server4-master:"])
        self.assertIn("ruby: not supported by Kubarium", shown)

    def test_what_does_not_act_on_a_node_is_named(self):
        folder = "/etc/systemd/system/kubelet.service.d"
        drop_in = f"mkdir -p {folder}; printf '{{}}' > {folder}/x.conf"
        restart = "; systemctl daemon-reload; systemctl restart kubelet"
        container = "{name: c, image: nginx, envFrom: [{secretRef: {name: a}}]}"
        static = "{apiVersion: v1, kind: Pod, metadata: {name: s}, spec: {containers: [" + container + "]}}"
        cases = {
            drop_in.format(r"[Service]\nKillMode=process\nLimitNOFILE=9\n") + restart: "KillMode, LimitNOFILE",
            "cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak; sleep 30": "etcd.yaml.bak, a second file",
            f"echo '{static}' > s.yaml; sleep 30": "an API object",
            "mkdir /etc/containerd; echo root=1 >/etc/containerd/config.toml; systemctl restart containerd": "root",
            "etcdutl snapshot restore none --initial-cluster=a=b": "--initial-cluster",
            "useradd ann": "logins of ann",
        }
        parts = in_one_line(self.kubarium("--no-state", typed=cases)).split("]$ ")[1:]
        for part, words in zip(parts, cases.values(), strict=True):
            self.assertIn("accepted, not simulated: " + words, part)

    def test_an_ingress_that_loses_its_path_to_an_older_one_is_named(self):
        create = "kubectl create ingress {} --class=nginx --rule=x/{}=web:80"
        typed = [
            "addons ingress-nginx; kubectl apply -f ingress-nginx.yaml; sleep 40",
            create.format("old", "a") + "; sleep 2",
            create.format("new -n kube-public", "b") + "; sleep 2",
            create.format("old", "b") + " --dry-run=client -o yaml | kubectl replace -f -; sleep 2",
        ]
        output = in_one_line(self.kubarium("--no-state", typed=typed))
        self.assertIn("The Ingress kube-public/new is stored but not served", output)

    def test_a_line_number_counts_here_documents(self):
        script = "cat >/dev/null <<A <<B\na\nA\nb\nB\nx=$(cat <<E\n\nE\n)\nkubectl get nothing\n"
        self.scenario("s", {"setup.sh": script}, intro={"background": "setup.sh"})
        self.assertIn("setup.sh, line 10: ", self.kubarium("run", "s"))


class ReadingTests(InFolder):
    def test_course_add_takes_nested_scenarios_long_paths_and_loose_assets_and_names_what_it_leaves_out(self):
        long = "repo/part-1-workloads-scheduling-and-day-two-operations/lesson-07-rolling-update-of-a-shop-"
        for name in ["repo", "repo/one", long + "easy", long + "hard"]:
            self.scenario(name, {})
        assets = {"host01": [{"file": name, "target": "~"} for name in ["beside.txt", "absent.txt"]]}
        self.scenario("repo/two", {"beside.txt": "found\n", "assets/oci/index.json": '{"details": 1}'}, assets=assets)
        self.assertEqual(len(re.findall(r"(?m)^repo/\d", self.kubarium("course", "add", "repo"))), 5)
        shown = in_one_line(self.kubarium("run", "repo.two", typed=["cat beside.txt"]))
        self.assertRegex(shown, r"(?s)left out: absent.txt.*\nfound")
        self.scenario("listed/a", {})
        self.scenario("listed/draft", {})
        self.write({"listed/structure.json": json.dumps({"items": [{"path": "a"}]})})
        self.assertIn("no structure.json lists the scenario draft", self.kubarium("course", "add", "listed"))

    def test_lint_and_skip_wait_for_pods_and_try_the_commands_without_a_mark(self):
        solution = """<details><summary>Solution</summary>

~~~bash
> kubectl create ns shop
~~~

`kubectl -n shop run p --image=nginx`{{exec}} `kubectl -n shop exec p -- touch /tmp/a`{{exec}}
</details>"""
        files = {"step.md": solution, "verify.sh": "kubectl -n shop exec p -- ls /tmp/a"}
        self.scenario("s", files, steps=[STEP])
        self.assertRegex(self.kubarium("lint", "s"), r"passes only with commands that have no \{\{exec\}\}\ns: good")
        self.assertIn("step 1 done", self.kubarium("run", "s", typed=["skip"]))

    def test_a_page_has_entities_quotes_and_tilde_fences(self):
        text = "A &mdash; B &lt;x&gt; &amp; &#8594; &nosuch; `&amp;`\n> a quote\n> goes on\n\n~~~\nls  -l\n~~~\n"
        self.scenario("s", {"step.md": text}, steps=[{"title": "Tea &amp; milk", "text": "step.md"}])
        shown = self.kubarium("run", "s")
        self.assertIn("Tea & milk", shown)
        self.assertRegex(shown, r"## A — B <x> & → &nosuch; `&amp;`\n## > a quote goes on\n## \n## +ls  -l\n")


class PlatformTests(InFolder):
    def test_the_nodes_of_a_scenario_are_as_small_as_the_platforms_and_not_new(self):
        typed = [
            "k create deploy a --image=nginx --replicas=3; k set resources deploy a --requests=memory=900Mi,cpu=300m",
            "sleep 60; k get pods --field-selector=status.phase=Pending -o name | wc -l; k get nodes --no-headers",
        ]
        for image, pending in [("kubernetes-kubeadm-1node", 1), ("kubernetes-kubeadm-1node-4GB", 0)]:
            self.write({f"{image}/index.json": json.dumps({"details": {}, "backend": {"imageid": image}})})
            self.assertRegex(self.kubarium("run", image, typed=typed), rf"\n{pending}\ncontrolplane .* 12\dm")

    def test_a_component_logs_what_it_is_forbidden(self):
        names = ["kube-proxy", "kube-dns"]
        typed = [
            "k logs -n kube-system -l 'k8s-app in (kube-proxy,kube-dns)' | grep -c forbidden",
            "k delete clusterrolebinding kubeadm:node-proxier system:coredns",
            "k -n kube-system delete pod -l 'k8s-app in (kube-proxy,kube-dns)' --wait=false",
            "sed -i s/controller-manager.conf/scheduler.conf/ /etc/kubernetes/manifests/kube-controller-m*",
        ]
        typed[3:3] = ["sleep 40", *[f"k logs -n kube-system -l k8s-app={name}" for name in names]]
        typed += ["sleep 60; k logs -n kube-system -l component=kube-controller-manager"]
        shown = self.kubarium("--no-state", typed=typed)
        self.assertIn("\n0\n", shown)
        for user in ["kube-system:kube-proxy", "kube-system:coredns", "system:kube-scheduler"]:
            self.assertRegex(shown, rf'(?m)^E0315 .*is forbidden: User \\".*{user}\\" cannot')

    def test_a_container_that_cannot_start_a_program_of_its_real_image_names_that(self):
        shown = self.kubarium("--no-state", typed=["k run p --image=ubuntu -- chroot /host; sleep 30"])
        self.assertIn("gap: on p: chroot: not supported by Kubarium", shown)

    def test_a_scheduler_that_may_not_bind_logs_that(self):
        typed = ["k delete clusterrolebinding system:kube-scheduler; k run p --image=nginx; sleep 5"]
        shown = self.kubarium("--no-state", typed=[*typed, "k logs -n kube-system -l component=kube-scheduler"])
        self.assertRegex(shown, "Error scheduling pod.*cannot create resource .*pods/binding")

    def test_an_option_in_a_corefile_acts_or_is_named(self):
        plugins = "log . {combined}\\n rewrite continue name a.test b.test\\n"
        plugins += " hosts {\\n 10.1.2.3 b.test\\n reload 5s\\n fallthrough\\n }"
        typed = [
            f"k -n kube-system get cm coredns -o yaml | sed 's/^        errors/&\\n        {plugins}/' > c.yaml",
            "k apply -f c.yaml; k -n kube-system rollout restart deploy coredns; sleep 40",
            "k run b --image=busybox -i --rm --restart=Never -- nslookup 10.1.2.3",
        ]
        typed[0] = typed[0].replace("\\n ", "\\n     ")
        shown = in_one_line(self.kubarium("--no-state", typed=typed))
        self.assertIn("not simulated: log . {combined}, rewrite continue, hosts reload", shown)
        self.assertRegex(shown, r"name = b\.test")

    def test_what_a_chart_or_a_gateway_controller_does_not_act_on_is_named(self):
        def new(kind, spec, version="gateway.networking.k8s.io/v1"):
            text = f"{{apiVersion: {version}, kind: {kind}, metadata: {{name: a}}, spec: {spec}}}"
            return f"printf -- '---\\n{text}' | k apply -f - >&-; sleep 20"

        release = "https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml"
        values = "serverBlock=x,service.ports.http=81,podAnnotations.a=b"
        traefik = "ingressClass.isDefaultClass=false,ports.new.port=9,additionalArguments={--api}"
        listeners = "listeners: [{name: a, port: 80, protocol: HTTP}, {name: b, port: 9, protocol: TCP}]"
        extension = "{type: ExtensionRef, extensionRef: {group: a, kind: B, name: c}}"
        cases = {
            f"k apply -f {release} > /dev/null": "has delivered version 1.6.1",
            f"helm template oci://docker.io/bitnamicharts/nginx --set {values}": ": serverBlock, service.ports.http",
            f"helm install t oci://ghcr.io/traefik/helm/traefik --set '{traefik}' --wait": "not simulated: --api",
            "k create ingress a --rule /=a:80 --annotation traefik.ingress.kubernetes.io/a=b; sleep 1": "io/a",
            new("IngressRoute", "{}", "traefik.io/v1alpha1"): "not simulated: IngressRoute",
            "helm install g oci://ghcr.io/nginx/charts/nginx-gateway-fabric --set nginx.plus=true": ": nginx.plus",
            new("Gateway", f"{{gatewayClassName: nginx, {listeners}}}"): "not simulated: the protocol TCP",
            new("HTTPRoute", f"{{parentRefs: [{{name: a}}], rules: [{{filters: [{extension}]}}]}}"): "ExtensionRef",
            new("TCPRoute", "{rules: [{backendRefs: [{name: a, port: 9}]}]}"): "not simulated: TCPRoute",
            'k patch nginxproxy g-proxy-config --type merge -p \'{"spec": {"a": 1}}\'; sleep 1': "spec.a",
            "helm template oci://ghcr.io/traefik/helm/traefik --set ports.dns.protocol=UDP": "ports.dns.protocol",
            "k delete nginxproxy g-proxy-config; sleep 1": "parametersRef to g-proxy-config",
            "k run w --image=traefik/whoami -- --verbose; sleep 20": "not simulated: --verbose",
        }
        parts = self.kubarium("--no-state", typed=cases).split("]$ ")[1:]
        for part, words in zip(parts, cases.values(), strict=True):
            notes = " ".join(re.findall(r"(?m)^## +(.*)", part))
            self.assertIn(words, notes)
            self.assertNotRegex(notes, "podAnnotations|ports.new")

    def test_a_stand_in_is_named_only_by_a_failed_check_and_by_lint(self):
        script = "helm install r oci://docker.io/bitnamicharts/redis >&-; openssl genrsa 4096 &>/dev/null"
        script += "; curl -s https://raw.githubusercontent.com/kubernetes/autoscaler/master"
        script += "/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml"
        script += "; cat /proc/net/tcp || true"
        checker = "openssl x509 -in /etc/kubernetes/pki/ca.crt -text | grep -q 'Key Usage'"
        files = {"setup.sh": script, "step.md": "Go.", "verify.sh": checker}
        self.scenario("s", files, intro={"background": "setup.sh"}, steps=[STEP])
        opened, checked = in_one_line(self.kubarium("run", "s", typed=["check"])).split("$ check")
        self.assertNotIn("stand-in", opened)
        for shown in [checked, self.kubarium("lint", "s")]:
            self.assertRegex(shown, "(?s)stand-in for the chart redis.*Ed25519.*vpa.*/proc/net/tcp.*x509 -text")

    def test_a_checker_that_passes_names_a_gap_that_the_set_up_has_met_before(self):
        files = {"setup.sh": "perl -v 2>&-; true", "step.md": "Go.", "verify.sh": "! perl -v 2>&-"}
        self.scenario("s", files, intro={"background": "setup.sh"}, steps=[STEP])
        self.assertIn("The checker has passed, but", self.kubarium("run", "s", typed=["check"]))

    def test_skip_does_not_blame_the_solution_for_a_gap_of_the_checker(self):
        solution = "<details><summary>Solution</summary>\n\n`touch a`{{exec}}\n</details>"
        self.scenario("s", {"step.md": solution, "verify.sh": "python3 -V 2>&-"}, steps=[STEP])
        shown = in_one_line(self.kubarium("run", "s", typed=["skip"]))
        self.assertEqual(shown.count("cannot be judged here"), 1)
        self.assertNotIn("its solution does not work", shown)

    def test_lint_names_a_hidden_gap_of_a_lab_that_is_no_scenario(self):
        step = "do: Make the namespace tea.\ngoal: namespace/tea is there\n" + "hint: Use kubectl create.\n" * 3
        typed = "[root@server4-master ~]$ perl -v 2>&-; kubectl create ns tea\nnamespace/tea created\n"
        lab = f"title: Tea\nformat: 4\n\n```step make\n{step}```\n"
        self.write({"labs/50-tea/lab.md": lab, "transcripts/50-tea.txt": "=== make\n" + typed})
        self.assertRegex(self.kubarium("lint", "50", code=None), "note: gap: .*perl: not supported")
