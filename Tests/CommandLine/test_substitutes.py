"""Saved work has substitutes in place of real passwords, and accounts in the cluster still work."""

import base64

from teacher import InFolder

STEP = "kubectl create configmap shop --from-literal=price=10"
REGISTRY = "kubectl create secret docker-registry"
AUTH = ["etcdctl user add root", "REAL pw", "REAL pw", "etcdctl user grant-role root root", "etcdctl auth enable"]


class SubstituteTests(InFolder):
    def test_no_file_has_a_password_and_the_proof_replays(self):
        typed = [
            "docker login -u ann -p REAL-a",
            " sudo podman login quay.io --password='REAL b$' -u ann",
            "nerdctl login -pREAL-c; helm registry login ghcr.io -u ann --password REAL-d",
            "echo -n REAL-e | docker login -u ann --password-stdin",
            "printf '%s' '$REAL-f' | docker login -u ann --password-stdin",
            "docker login -u ann --password-stdin <<< REAL-g",
            "ssh server5-node1 'docker login -u ann -p REAL-h'",
            *["docker login -u ann \\", "  --password-stdin <<EOF", "REAL-k", "EOF"],
            *["cat <<'EOF' | docker login -u ann --password-stdin", "$REAL-l", "EOF"],
            "docker --config x login -p REAL-m; echo --from-literal=password=REAL-m",
            "crictl pull --creds ann:REAL-n nginx; podman pull --creds=ann:REAL-o nginx",
            "ctr image pull --user ann:REAL-p docker.io/library/nginx:latest",
            *["docker login \\", "  -u ann -p \\", "  REAL-i"],
            *[f"{REGISTRY} hub \\", "  --docker-password=REAL-a \\", "  --docker-username=ann"],
            "kubectl get secret hub -o jsonpath='{.data.*}' | base64 -d",
            *["etcdctl user add ann", "REAL-j", "REAL-j"],
            "kubectl create secret generic again --from-literal=password=REAL-j",
            "history",
            STEP,
        ]
        shown = self.kubarium("run", 21, typed=typed)
        self.assertIn('"password":"substitute-1"', shown)
        self.assertIn("User ann created", shown)
        self.assertEqual(shown.count("have substitute-1 in place of your password"), 1)
        self.assertNotIn("REAL", shown)
        self.kubarium("submit", 21, "work.txt")
        self.assertIn("earns 2 of 20 points", self.kubarium("verify", 21, "work.txt", code=None))
        for name, content in self.files("").items():
            self.assertNotIn(b"REAL", content, name)

    def test_a_login_with_only_a_name_asks_for_the_password(self):
        shown = self.kubarium("run", 21, typed=["docker login -u ann", "REAL-a", "history", STEP], code=None)
        self.assertRegex(shown, r"(?s)Password: \n.*Login Succeeded.*configmap/shop created")
        self.assertNotIn("REAL", shown)
        for name, content in self.files("").items():
            self.assertNotIn(b"REAL", content, name)

    def test_a_password_in_the_wrong_place_of_a_login_is_replaced(self):
        wrong = ["-P REAL.b", "--pasword REAL.c", "--pasword=REAL.d", "-PREAL.e", "REAL-f", "REAL.a"]
        typed = [f"docker login -u ann {words} < /dev/null" for words in ["-p REAL.a", *wrong]]
        kept = ["podman login --tls-verify quay.io --username=bob", "docker login -ubob localhost < /dev/null"]
        shown = self.kubarium(typed=typed + kept, code=None)
        self.assertNotIn("REAL", shown)
        for line in kept:
            self.assertIn(line, shown)

    def test_an_unquoted_password_with_an_ampersand_is_replaced_whole(self):
        typed = ["docker login -u ann -p Rose&REAL.a;echo one", "docker login -u ann -p other&&echo two"]
        shown = self.kubarium(typed=[*typed, "echo Tulip&REAL.b | docker login -u ann --password-stdin"])
        self.assertNotIn("REAL", shown)
        self.assertRegex(shown, r"(?s)\none\n.*\ntwo\n")

    def test_the_input_of_a_mistyped_login_is_replaced(self):
        logins = ["dokcer login -u ann --password-stdin", "docker login -u ann --password-stdn", "docker login -u ann"]
        typed = [f"echo REAL.{number} | {login}" for number, login in enumerate(logins)]
        typed += ["docker login --username=ann REAL-a < /dev/null", "docker login -uann REAL-b < /dev/null"]
        self.assertNotIn("REAL", self.kubarium(typed=typed, code=None))

    def test_the_password_of_a_mistyped_login_is_replaced(self):
        typed = ["docker logn -u ann -p REAL.a", "dokcer login -u ann --password=REAL.b", "docker login -p REAL.a"]
        kept = "docker run -u 1000 -p 8080:80 --help"
        shown = self.kubarium(typed=[*typed, kept], code=None)
        self.assertNotIn("REAL", shown)
        self.assertIn(kept, shown)

    def test_a_substitute_does_not_depend_on_the_password(self):
        shown = {self.kubarium(typed=[f"docker login -p {word}"], who=word) for word in ["one", "quite-another"]}
        self.assertEqual(len(shown), 1)

    def test_other_words_stay_as_they_are(self):
        typed = [
            "docker login -u ann -p tea",
            "docker run --name login -p tea nginx",
            "mkdir -p tea; kubectl create configmap login --from-literal=a=tea",
            """kubectl patch configmap login -p '{"data": {"b": "tea"}}'""",
            'word=green; echo "$word" | docker login --password-stdin; docker login -p $word',
            *["read -s -n 1 key; echo pressed $key", "y"],
        ]
        shown = self.kubarium(typed=typed)
        for line in typed[1:-1]:
            self.assertIn(line, shown)
        self.assertIn("pressed y", shown)

    def test_etcd_checks_a_password_in_a_continued_attempt(self):
        self.kubarium("run", 21, typed=[STEP, *AUTH])
        ask = "etcdctl --user root user list"
        typed = [ask + " | sed s/^/first:/", "REAL pw", ask, "wrong one", "etcdctl --user 'root:REAL pw' put a b"]
        shown = self.kubarium("run", 21, "--continue", typed=typed, code=None)
        self.assertRegex(shown, r"(?s)first:[^\n]*root\n.*authentication failed.*put a b\nOK")
        for name, content in self.files("").items():
            self.assertNotIn(b"REAL", content, name)

    def test_a_password_that_the_session_has_in_plain_text_is_sent_as_it_is(self):
        encoded = base64.b64encode(b"in-a-secret").decode()
        secret = f"{{apiVersion: v1, kind: Secret, metadata: {{name: a}}, data: {{a: {encoded}}}}}"
        typed = [
            f"echo '{secret}' | kubectl create -f -",
            "kubectl run db --image=mysql:8.0 --env MYSQL_ROOT_PASSWORD=in-a-line; sleep 60",
            *["kubectl exec -it db -- mysql -p -e 'select 6 * 7'", "in-a-line"],
            *["read -s word; echo got $word", "in-a-secret"],
        ]
        self.assertRegex(self.kubarium(typed=typed), r"(?s)\| +42 \|.*got in-a-secret")

    def test_a_database_gets_its_password_although_a_registry_has_a_substitute_for_it(self):
        typed = [
            f"{REGISTRY} a --docker-username=ann --docker-password=123456",
            "kubectl run db --image=mysql:8.0 --env MYSQL_ROOT_PASSWORD=$((123455 + 1)); sleep 60",
            "kubectl exec db -- mysql -p123456 -e 'select 6 * 7'",
            *["kubectl exec -it db -- mysql -p -e 'select 6 * 9'", "123456"],
        ]
        self.assertRegex(self.kubarium(typed=typed, code=None), r"(?s)password=substitute-1.*\b42\b.*\| +54 \|")

    def test_a_continued_attempt_knows_a_registrys_password(self):
        self.kubarium("run", 21, typed=[STEP, "docker login -u ann -p REAL-a"])
        self.kubarium("run", 21, "--continue", typed=["kubectl create secret generic a --from-literal=password=REAL-a"])
        for name, content in self.files("").items():
            self.assertNotIn(b"REAL", content, name)

    def test_a_registrys_password_that_the_session_has_shown_stays(self):
        line = f"{REGISTRY} a --docker-username=ann --docker-password=given-42"
        self.assertIn(line, self.kubarium(typed=["echo given-$((6 * 7)) > login.txt", "cat login.txt", line]))

    def test_a_password_in_the_labs_text_stays(self):
        line = f"{REGISTRY} a --docker-username=ann --docker-password=sesame"
        self.assertIn(line, self.kubarium("run", 20, typed=[line]))
