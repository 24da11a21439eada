"""`kubarium what-if`: each remedy, the verdict, and the report."""

import json

from manifests import (
    PRE_STOP,
    PROBE,
    SELECTOR,
    SERVICE,
    WhatIf,
    autoscaler,
    budget,
    deployment,
    manifest,
    renamed,
    service,
)

ALL_AT_ONCE = {"rollingUpdate": {"maxUnavailable": "100%"}}
PACKED = {
    "affinity": {
        "podAffinity": {
            "preferredDuringSchedulingIgnoredDuringExecution": [
                {"weight": 100, "podAffinityTerm": {"topologyKey": "kubernetes.io/hostname", "labelSelector": SELECTOR}}
            ]
        }
    }
}


class RemedyTests(WhatIf):
    def cures(self, remedy, event, *objects, options=()):
        """The event is a finding that calls for the remedy, and is none after Kustomize has applied the patches."""
        self.write({"app/app.yaml": manifest(SERVICE, *objects)})
        options = ["--events", event, *options]
        report = self.report("app", *options, code=1)
        (row,) = report["results"]
        self.assertIn(remedy, row["remedies"])
        self.assertFalse(row["patched"]["finding"], row)

        kinds = {each["kind"] for each in objects}
        documents = report["patches"][0]["documents"]
        kustomization = {
            "resources": ["app.yaml"],
            "patches": [{"patch": json.dumps(each)} for each in documents if each["kind"] in kinds],
        }
        new = [each for each in documents if each["kind"] not in kinds]
        self.write(
            {"app/app.yaml": manifest(SERVICE, *objects, *new), "app/kustomization.yaml": json.dumps(kustomization)}
        )
        (again,) = self.report("app", *options, code=0)["results"]
        self.assertEqual(again["outageMillis"], row["patched"]["outageMillis"])
        return row

    def loses_until(self, *arguments, **options):
        row = self.cures(*arguments, **options)
        self.assertGreater(row["outageMillis"], 0)
        self.assertEqual((row["patched"]["outageMillis"], row["patched"]["failed"]), (0, 0))
        self.assertEqual(len(row["remedies"]), 1, row)

    def test_a_second_replica_serves_while_a_pod_is_replaced(self):
        self.loses_until("replicas", "pod-loss", deployment(replicas=1), options=["--start", "20s"])

    def test_a_readiness_probe_keeps_a_bad_release_from_getting_requests(self):
        self.loses_until("readiness-probe", "bad-release", deployment(PROBE | PRE_STOP | {"readinessProbe": None}))

    def test_a_pre_stop_wait_saves_the_requests_to_a_deleted_pod(self):
        self.loses_until("pre-stop", "rollout", deployment(PROBE, replicas=6))

    def test_a_rolling_update_keeps_an_old_pod(self):
        self.loses_until("rolling-update", "rollout", deployment(strategy=ALL_AT_ONCE))

    def test_a_budget_makes_a_drain_wait_for_a_slow_start(self):
        self.loses_until("budget", "drain", deployment(), options=["--start", "3m"])

    def test_spreading_keeps_a_drain_from_taking_all_pods(self):
        first = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["node1"]}]}
        preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": first}]}
        packed = deployment(pod={"affinity": {"nodeAffinity": preferred}})
        self.loses_until("spreading", "drain", packed, options=["--start", "20s"])

    def test_a_looser_budget_lets_a_drain_finish(self):
        row = self.cures("looser-budget", "drain", deployment(), budget(minAvailable=2))
        self.assertIn("The drain never finishes", row["cause"])

    def test_a_rollout_without_surge_fits_on_full_nodes(self):
        apart = [{"labelSelector": SELECTOR, "topologyKey": "kubernetes.io/hostname"}]
        pod = {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}}}
        row = self.cures("room-for-rollout", "rollout", deployment(pod=pod, replicas=3), options=["--nodes", 4])
        self.assertIn("The rollout is stuck", row["cause"])
        # Unless the user has chosen the nodes, the trial has a free one.
        self.study("rollout", SERVICE, deployment(pod=pod, replicas=3), code=0)

    def test_a_workload_without_replicas_gets_no_patch(self):
        canary = deployment(replicas=0) | {"metadata": {"name": "canary"}}
        report = self.study("node-loss", SERVICE, deployment(replicas=1), canary, code=1)
        self.assertEqual(list(self.patched_fields(report)), [("Deployment", "web")])

    def test_a_second_replica_raises_the_maximum_of_an_autoscaler_too(self):
        self.cures("replicas", "node-loss", deployment(replicas=1), autoscaler(1, 1))

    def test_a_lost_node_is_a_finding_if_spreading_would_keep_a_pod_ready(self):
        self.cures("spreading", "node-loss", deployment(pod=PACKED))

    def test_a_replica_for_which_the_quota_has_no_room_is_withdrawn(self):
        head = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "one"}}
        quota = head | {"spec": {"hard": {"pods": "1"}}}
        report = self.study("node-loss", SERVICE, deployment(replicas=1), quota, code=1)
        self.assertEqual(report["patches"], [])
        self.assertIn("make room for it in the quota", report["summary"][0]["text"])

    def test_two_budgets_for_one_pod_are_named_and_get_no_patch(self):
        budgets = [budget(maxUnavailable=1), budget(maxUnavailable=1) | {"metadata": {"name": "all"}}]
        report = self.study("drain", SERVICE, deployment(), *budgets, code=1)
        self.assertIn("more than one PodDisruptionBudget: all, web", report["results"][0]["cause"])
        self.assertEqual(report["patches"], [])


class VerdictTests(WhatIf):
    def test_a_missing_pre_stop_wait_is_a_finding_in_each_event_with_each_seed(self):
        hasty = deployment(PROBE, minReadySeconds=10)
        for seed in range(1, 5):
            objects = [SERVICE, hasty, budget(maxUnavailable=1)]
            report = self.study("rollout,pod-loss,drain", *objects, code=1, options=["--seed", seed])
            self.assertEqual([row["remedies"] for row in report["results"]], [["pre-stop"]] * 3, seed)

    def test_a_workload_starts_at_the_minimum_of_its_autoscaler(self):
        report = self.study("node-loss", SERVICE, deployment(replicas=3), autoscaler(1, 10), code=1)
        self.assertEqual(self.patched_fields(report), {("HorizontalPodAutoscaler", "web"): {"minReplicas": 2}})

    def test_a_network_policy_is_a_finding_only_if_it_admits_nobody(self):
        head = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}}
        spec = {"podSelector": {}, "policyTypes": ["Ingress"]}
        (row,) = self.study("pod-loss", SERVICE, deployment(), head | {"spec": spec}, code=1)["results"]
        self.assertIn("networkpolicy/deny", row["cause"])
        rule = {"from": [{"podSelector": {"matchLabels": {"app": "front"}}}], "ports": [{"port": 8080}]}
        self.study("pod-loss", SERVICE, deployment(), head | {"spec": spec | {"ingress": [rule]}}, code=0)

    def test_a_wrong_selector_or_port_name_is_a_finding_before_any_event(self):
        for wrong, cause in [
            (service(selector={"app": "wbe"}), "app=wbe"),
            (service(ports=[{"port": 80, "targetPort": "htp"}]), "htp"),
        ]:
            (row,) = self.study("pod-loss", wrong, deployment(), code=1)["results"]
            self.assertIsNone(row["event"])
            self.assertIn(cause, row["cause"])

    def test_a_target_port_of_zero_or_without_a_name_is_the_port_of_the_service(self):
        for target, container in [(0, {"ports": [], "readinessProbe": None}), ("", PROBE)]:
            objects = [service(ports=[{"port": 8080, "targetPort": target}]), deployment(container)]
            (row,) = self.study("pod-loss", *objects, code=1)["results"]
            self.assertIn("pre-stop", row["remedies"])

    def test_a_headless_service_is_judged_unless_another_service_has_its_pods(self):
        headless = service(clusterIP="None") | {"metadata": {"name": "peers"}}
        for services, judged in [([headless], "peers"), ([headless, SERVICE], "web")]:
            (row,) = self.study("pod-loss", *services, deployment(PROBE), code=1)["results"]
            self.assertEqual(row["service"], judged)


class ReportTests(WhatIf):
    def test_a_sound_application_loses_only_what_goes_to_a_dead_node(self):
        self.write({"app.yaml": manifest(SERVICE, deployment(), budget(maxUnavailable=1))})
        rows = self.report("app.yaml", code=0)["results"]
        self.assertEqual([row["event"] for row in rows], ["rollout", "bad-release", "pod-loss", "drain", "node-loss"])
        self.assertEqual([row["event"] for row in rows if row["failed"]], ["node-loss"])

    def test_the_report_repeats_itself_and_leaves_the_files_alone(self):
        self.write({"app/app.yaml": manifest(SERVICE, deployment({}, replicas=1))})
        before = self.files("app")
        first, second = (self.kubarium("what-if", "app", "--events", "rollout,drain", code=1) for _ in range(2))
        self.assertEqual(first, second)
        self.assertEqual(self.files("app"), before)

    def test_the_last_line_counts_the_findings_that_need_a_second_replica(self):
        self.write({"app.yaml": manifest(SERVICE, deployment(PROBE, replicas=1))})
        shown = self.kubarium("what-if", "app.yaml", "--events", "rollout,pod-loss,node-loss", code=1)
        last = "Findings: 3. With all patches: 0. Findings that need a second replica: 2."
        self.assertEqual(shown.splitlines()[-1], last)

    def test_the_assumptions_name_what_was_made_up_or_left_out(self):
        secret = {"envFrom": [{"secretRef": {"name": "keys"}}]}
        monitor = {"apiVersion": "monitoring.coreos.com/v1", "kind": "ServiceMonitor", "metadata": {"name": "m"}}
        self.write({"app.yaml": manifest(SERVICE, deployment(PROBE | PRE_STOP | secret), monitor)})
        head = "\n".join(self.report("app.yaml", "--events", "pod-loss", code=0)["assumptions"])
        for part in ["made up: secret/keys", "left out: servicemonitor/m"]:
            self.assertIn(part, head)

    def test_a_chart_takes_a_values_file(self):
        template = manifest(SERVICE, deployment(replicas="@")).replace('"@"', "{{ .Values.replicas }}")
        self.write({"chart/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}", "two.yaml": "replicas: 2"})
        self.write({"chart/values.yaml": "replicas: 1", "chart/templates/app.yaml": template})
        options = ["chart", "--events", "pod-loss", "--start", "20s"]
        self.report(*options, code=1)
        self.report(*options, "--values", "two.yaml", code=0)
        self.report(*options, "--set", "replicas=2", code=0)

    def test_a_slow_start_without_a_probe_calls_for_one(self):
        self.write({"app.yaml": manifest(SERVICE, deployment(PRE_STOP))})
        (row,) = self.report("app.yaml", "--events", "rollout", "--start", "40s", code=1)["results"]
        self.assertEqual(row["remedies"], ["readiness-probe"])

    def test_the_port_for_metrics_gets_no_traffic_and_the_report_says_so(self):
        ports = [{"name": "metrics", "port": 9090}, {"name": "http", "port": 80, "targetPort": 8080}]
        self.write({"app.yaml": manifest(service(ports=ports), deployment())})
        head = self.report("app.yaml", "--events", "pod-loss", code=0)["assumptions"]
        self.assertIn("No traffic to: web:9090 (a further port)", head)

    def test_the_prompt_opens_while_requests_fail(self):
        self.write({"app.yaml": manifest(SERVICE, deployment(strategy=ALL_AT_ONCE))})
        (row,) = self.report("app.yaml", "--events", "rollout", code=1)["results"]
        shown = self.kubarium(*row["open"].split()[1:], typed=["sleep 60", "traffic"])
        self.assertRegex(shown, rf"\b{row['failed']} failed")

    def test_workloads_with_one_fault_share_one_entry_of_the_summary_and_one_patch(self):
        objects = [each for name in ["cart", "mail", "shop"] for each in renamed(name, SERVICE, deployment(PROBE))]
        self.write({"app.yaml": manifest(*objects)})
        shown = self.kubarium("what-if", "app.yaml", "--events", "pod-loss", code=1)
        self.assertRegex(shown, r"^.*\n\nFindings by cause:\n- cart, mail, shop: A deleted pod ends")
        self.assertEqual(shown.count("preStop:"), 1)
        self.assertIn("for:\n    deployment/mail\n    deployment/shop\n", shown)

    def test_a_probed_port_that_nothing_declares_is_named(self):
        probe = {"readinessProbe": {"httpGet": {"path": "/", "port": 9999}}}
        report = self.study("pod-loss", SERVICE, deployment(PRE_STOP | probe), code=0)
        self.assertIn("deployment/web:9999", "\n".join(report["assumptions"]))
