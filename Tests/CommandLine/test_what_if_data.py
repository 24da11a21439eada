"""`kubarium what-if` proposes no patch that can damage data or keep a pod from working."""

import itertools

from manifests import (
    MOUNT,
    ON_CLAIM,
    PRE_STOP,
    PROBE,
    SERVICE,
    WhatIf,
    budget,
    claim,
    deployment,
    manifest,
    renamed,
    service,
)

RECREATE = {"strategy": {"type": "Recreate"}}
ON_HOST = {"volumes": [{"name": "data", "hostPath": {"path": "/srv/data", "type": "Directory"}}]}
POSTGRES = {"image": "postgres:17.9"}


def stateful_set(container, **spec):
    return deployment(container, serviceName="web", **spec) | {"kind": "StatefulSet"}


class DataTests(WhatIf):
    def test_no_pod_that_may_keep_data_gets_a_replica_or_loses_recreate(self):
        on_port = service(ports=[{"port": 80, "targetPort": 27017}])
        signs = {
            "image": lambda **spec: [SERVICE, deployment(POSTGRES, **spec)],
            "own-image": lambda **spec: [SERVICE, deployment({"image": "team/orders-mysql8:3"}, **spec)],
            "port": lambda **spec: [on_port, deployment({"ports": []}, **spec)],
            "host-path": lambda **spec: [SERVICE, deployment(MOUNT, ON_HOST, **spec)],
            "claim": lambda **spec: [SERVICE, deployment(MOUNT, ON_CLAIM, **spec)],
        }
        objects = [claim("ReadWriteMany"), *renamed("set", SERVICE, stateful_set({}, replicas=1))]
        for (sign, make), strategy in itertools.product(signs.items(), ["Recreate", "RollingUpdate"]):
            objects += renamed(f"{sign}-{strategy.lower()}", *make(replicas=1, strategy={"type": strategy}))
        report = self.study("rollout,node-loss", *objects, code=1)
        self.assertEqual(len(report["results"]), 22)
        for (_, name), spec in self.patched_fields(report).items():
            self.assertEqual((name.split("-")[-1], list(spec)), ("rollingupdate", ["template"]))
        self.assertEqual([row for row in report["results"] if row["patched"]["finding"]], [])

    def test_a_program_that_only_talks_to_a_database_gets_a_replica(self):
        client = deployment(PROBE | PRE_STOP | {"image": "team/rabbitmq-publisher:1"}, replicas=1)
        report = self.study("node-loss", SERVICE, client, code=1)
        self.assertEqual(report["results"][0]["remedies"], ["replicas"])
        self.assertIn("only if the program keeps no data", report["summary"][0]["text"])

    def test_a_proxy_on_the_port_of_a_database_is_no_database(self):
        objects = []
        for name, image in {"a": "haproxy:3.0", "b": "edoburu/pgbouncer", "c": "team/store:1"}.items():
            container = PRE_STOP | {"image": image, "ports": [{"containerPort": 5432}]}
            objects += renamed(name, service(ports=[{"port": 5432}]), deployment(container))
        report = self.study("pod-loss", *objects, code=1)
        self.assertEqual([entry["subjects"] for entry in report["podsWithData"]], [["c"]])

    def test_the_outages_of_a_single_database_are_shown_and_are_no_findings(self):
        database = deployment(POSTGRES | MOUNT, ON_CLAIM, replicas=1, **RECREATE)
        self.write({"app.yaml": manifest(SERVICE, database, claim("ReadWriteOnce"))})
        shown = self.kubarium("what-if", "app.yaml")
        self.assertEqual(shown.count("unavoidable with data\n"), 5, shown)
        self.assertNotIn("Patch for", shown)
        self.assertNotIn("no persistent volume", shown)

    def test_a_service_for_one_member_of_a_stateful_set_is_judged_like_a_single_pod(self):
        objects = [stateful_set(PROBE | PRE_STOP), service(clusterIP="None")]
        for name, label in {
            "first": {"statefulset.kubernetes.io/pod-name": "web-0"},
            "second": {"app": "web", "apps.kubernetes.io/pod-index": "1"},
            "third": {"statefulset.kubernetes.io/pod-name": "web-2"},
        }.items():
            objects.append(service(selector=label) | {"metadata": {"name": name}})
        report = self.study("rollout", *objects, code=3)
        outages = {row["service"]: row["outageMillis"] > 0 for row in report["results"]}
        self.assertEqual(outages, {"first": True, "second": True, "web": False})
        self.assertEqual(report["notJudged"][0]["subjects"], ["third"])

    def test_a_database_without_a_volume_gets_the_wait_and_a_warning(self):
        cache = deployment(PROBE | {"image": "redis:7"}, replicas=1)
        report = self.study("rollout", SERVICE, cache, code=1)
        self.assertEqual(report["results"][0]["remedies"], ["pre-stop"])
        self.assertIn("no persistent volume", report["podsWithData"][0]["text"])

    def test_an_outage_that_a_patch_removes_is_not_called_unavoidable(self):
        probe = {"readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1}}
        self.write({"app.yaml": manifest(SERVICE, deployment(probe | {"image": "redis:7"}, replicas=1))})
        shown = self.kubarium("what-if", "app.yaml", "--events", "rollout,pod-loss", code=1)
        self.assertRegex(shown, r"pod-loss .*\) +0 +.*no ready pod")
        self.assertNotRegex(shown, "unavoidable|outages that remain")

    def test_a_rollout_that_overlaps_on_a_volume_gets_only_recreate(self):
        for container, volume, cause in [
            (POSTGRES, claim("ReadWriteMany"), "a second server on the same volume"),
            ({}, claim("ReadWriteOnce", "ReadOnlyMany"), "Multi-Attach"),
        ]:
            objects = [SERVICE, deployment(container | MOUNT, ON_CLAIM, replicas=1), volume]
            rollout, bad_release = self.study("rollout,bad-release", *objects, code=1)["results"]
            self.assertIn(cause, rollout["cause"])
            self.assertEqual(rollout["remedies"] + bad_release["remedies"], ["recreate"])
            self.assertFalse(rollout["patched"]["finding"] or bad_release["patched"]["finding"])

    def test_two_database_servers_on_one_volume_are_a_finding_with_any_strategy_but_recreate(self):
        objects = [claim("ReadWriteMany")]
        for name, spec in {
            "no-surge": {"replicas": 1, "strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}},
            "two": {"replicas": 2},
        }.items():
            objects += renamed(name, SERVICE, deployment(PROBE | PRE_STOP | POSTGRES | MOUNT, ON_CLAIM, **spec))
        rows = self.study("rollout", *objects, code=1)["results"]
        self.assertEqual([row["remedies"] for row in rows if "a second server" in row["cause"]], [["recreate"], []])

    def test_a_rollout_on_a_local_volume_is_not_stuck_and_the_overlap_is_not_judged(self):
        notes = deployment(MOUNT, ON_CLAIM, replicas=1)
        report = self.study("rollout", SERVICE, notes, claim("ReadWriteOnce", storageClassName="local-path"), code=3)
        self.assertEqual(report["patches"], [])
        self.assertIn("write to one volume", report["notJudged"][0]["text"])
        self.assertIn("On a disk of one node: pvc/data", report["assumptions"])

    def test_postgres_18_with_the_volume_of_earlier_releases_is_named(self):
        mount = {"volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data"}]}
        settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "pg"}, "data": {"PGDATA": "/a"}}
        objects = [settings]
        for name, container in {
            "latest": {"image": "postgres"},
            "new": {"image": "postgres:18-alpine"},
            "old": POSTGRES,
            "variable": {"image": "postgres", "env": [{"name": "PGDATA", "value": "/a"}]},
            "from-map": {"image": "postgres", "envFrom": [{"configMapRef": {"name": "pg"}}]},
        }.items():
            objects += renamed(name, SERVICE, deployment(mount | container, ON_HOST, replicas=1, **RECREATE))
        (entry,) = self.study("pod-loss", *objects, code=3)["notJudged"]
        self.assertEqual(entry["subjects"], ["deployment/latest", "deployment/new"])
        self.assertIn("does not start with a volume at /var/lib/postgresql/data", entry["text"])

    def test_the_budget_that_protects_a_single_database_is_not_loosened(self):
        database = deployment(POSTGRES, replicas=1, **RECREATE)
        both = budget(maxUnavailable=0, selector={})
        report = self.study("drain", *renamed("db", SERVICE, database), SERVICE, deployment(), both, code=1)
        self.assertEqual(report["patches"], [])


class RecreateTests(WhatIf):
    def test_a_single_pod_with_recreate_gets_advice_and_no_patch(self):
        self.write({"app.yaml": manifest(SERVICE, deployment({}, replicas=1, **RECREATE))})
        shown = self.kubarium("what-if", "app.yaml")
        self.assertEqual(shown.count("unavoidable with Recreate\n"), 5, shown)
        self.assertIn("- web: Recreate means that a new pod must not run beside an old one", shown)
        self.assertNotIn("Patch for", shown)
        self.assertTrue(shown.endswith("No findings. The workloads with the strategy Recreate have outages.\n"), shown)

    def test_several_pods_with_recreate_keep_the_strategy_and_get_the_other_remedies(self):
        report = self.study("rollout,pod-loss", SERVICE, deployment(PROBE, **RECREATE), code=1)
        self.assertEqual([row["remedies"] for row in report["results"]], [[], ["pre-stop"]])
        self.assertEqual(report["workloadsWithRecreate"][0]["subjects"], ["web"])

    def test_a_blocked_drain_gives_a_single_pod_with_recreate_no_second_one(self):
        report = self.study("drain", SERVICE, deployment(replicas=1, **RECREATE), budget(minAvailable=1), code=1)
        self.assertEqual(report["patches"], [])
        self.assertIn("The budget protects a single pod", report["summary"][0]["text"])


class ProbeAndHookTests(WhatIf):
    def test_a_probe_asks_only_the_port_of_the_service(self):
        web = deployment({})
        web["spec"]["template"]["spec"]["containers"] += [
            {"name": "statsd", "image": "statsd:1", "ports": [{"containerPort": 8125, "protocol": "UDP"}]},
            {"name": "sql", "image": "cloud-sql-proxy:2", "ports": [{"containerPort": 5432}]},
        ]
        spec = self.patched_fields(self.study("rollout", SERVICE, web, code=1))["Deployment", "web"]
        containers = spec["template"]["spec"]["containers"]
        probes = {each["name"]: each["readinessProbe"]["tcpSocket"] for each in containers if "readinessProbe" in each}
        self.assertEqual(probes, {"web": {"port": 8080}})

    def test_the_members_of_a_stateful_set_get_advice_instead_of_a_probe(self):
        report = self.study("bad-release", SERVICE, stateful_set(PRE_STOP, replicas=3), code=1)
        self.assertEqual(report["patches"], [])
        self.assertIn("forming a cluster", report["summary"][0]["text"])

    def test_a_hook_of_the_user_is_never_patched(self):
        for command, code in [(["/app", "deregister"], 3), (["/server", "sleep", "10"], 0), (["sleep", "0"], 1)]:
            hook = {"lifecycle": {"preStop": {"exec": {"command": command}}}}
            report = self.study("pod-loss", SERVICE, deployment(PROBE | hook), code=code)
            self.assertEqual(report["patches"], [], command)

    def test_the_wait_does_not_shorten_the_grace_period_of_the_server(self):
        web = deployment(PROBE, {"terminationGracePeriodSeconds": 20})
        spec = self.patched_fields(self.study("pod-loss", SERVICE, web, code=1))["Deployment", "web"]
        self.assertEqual(spec["template"]["spec"]["terminationGracePeriodSeconds"], 25)
