"""Keys that guard a real socket cannot be computed from a seed."""

import json
import re
import shutil
import tarfile

from prompt import KUBARIUM, ROOT, InFolder

ACCOUNT_TOKEN = json.dumps(
    {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "kubernetes.io/service-account-token",
        "metadata": {"name": "robot", "annotations": {"kubernetes.io/service-account.name": "default"}},
    }
)
ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
CALL_FROM_POD = f'curl -s --cacert {ACCOUNT}/ca.crt -H "Authorization: Bearer $(cat {ACCOUNT}/token)"'


class ServedKeysTests(InFolder):
    def serve(self, *words):
        """Starts a server, and notes its address and what it has said before."""
        self.server = self.start(KUBARIUM, "serve", "--port", "0", *words)
        self.notes = ""
        while not (found := re.search(r"serving (https://[\d.:]+)", line := self.server.stdout.readline())):
            self.assertTrue(line, self.notes)
            self.notes += line
        self.address = found[1]

    def stop(self):
        self.server.terminate()
        self.assertEqual(self.server.wait(), 0)

    def user_of(self, kubeconfig):
        """What the running server says to the credentials of `kubeconfig`."""
        words = f"--kubeconfig {kubeconfig} --server {self.address} --insecure-skip-tls-verify auth whoami"
        return self.kubectl(words, code=None)

    def user_of_token(self, token):
        (self.folder / "empty").write_text("")
        return self.user_of(f"empty --token {token.strip()}")

    def type_in(self, folder, *lines):
        return self.run_program(KUBARIUM, "--data-dir", folder, typed="".join(line + "\n" for line in lines))

    def public_keys(self):
        authorities = self.kubectl("-n kube-system get configmap extension-apiserver-authentication -o json")
        data = json.loads(authorities)["data"]
        pem = [data["client-ca-file"], data["requestheader-client-ca-file"], (self.folder / "etcd-ca.crt").read_text()]
        keys = [self.run_program("openssl", "x509", "-noout", "-pubkey", typed=text) for text in pem]
        return {*keys, self.kubectl("get --raw /openid/v1/jwks")}

    def test_each_server_has_keys_of_its_own_unless_it_is_given_a_seed(self):
        keys = []
        for name, words in [("a", []), ("b", []), ("c", ["--seed", "3"]), ("d", ["--seed", "3"])]:
            self.serve("--nodes", "0", "--etcd-port", "0", "--kubeconfig", "config", *words)
            shutil.copy(self.folder / "config", self.folder / name)
            keys.append(self.public_keys())
            if name == "b":
                self.assertIn("Unauthorized", self.user_of("a"))
            if name == "d":
                self.assertIn("kubernetes-admin", self.user_of("c"))
            self.stop()
        self.assertEqual(len(keys[0] | keys[1] | keys[2]), 12)
        self.assertEqual(keys[2], keys[3])
        self.assertEqual(len(self.kubectl("config get-contexts -o name").split()), 1)

    def test_the_folders_of_earlier_releases_get_keys_once_and_keep_their_objects(self):
        self.serve("--nodes", "0", "--seed", "3", "--kubeconfig", "computable")
        self.stop()
        archive = ROOT / "Tests/Releases/release-5/stored.tar.gz"  # The last release without cluster.key.
        with tarfile.open(archive) as files:
            files.extractall(self.folder, **({"filter": "data"} if hasattr(tarfile, "data_filter") else {}))
        for name in ["data-serve", "data-prompt"]:
            folder = self.folder / archive.parent.name / name
            self.serve("--data-dir", folder, "--kubeconfig", "config")
            self.assertRegex(self.notes, r"\Akubarium: this cluster now has secret keys.*\n\Z")
            self.assertIn("Unauthorized", self.user_of("computable"))
            self.assertEqual(self.kubectl("-n shop get configmap settings -o jsonpath={.data.colour}"), "blue")
            self.assertNotRegex(self.kubectl("get pods -A"), r" 0/\d+ +(?!Completed)")
            self.stop()
            self.assertEqual((folder / "cluster.key").stat().st_mode & 0o777, 0o600)
            self.serve("--data-dir", folder)
            self.assertEqual(self.notes, "")
            self.assertIn("blue", self.kubectl(f"--server {self.address} -n shop get configmap settings -o yaml"))
            self.stop()
        self.assertIn("forty crates", self.type_in(folder, "kubectl -n shop exec keeper -- cat /data/stock.txt"))

    def test_changed_files_and_stored_tokens_get_new_keys_too(self):
        self.serve("--data-dir", "d", "--seed", "3")
        self.stop()
        shown = self.type_in(
            "d",
            "kubectl config set-context --current --namespace=default",
            "kubeadm certs renew all",
            "cp /etc/kubernetes/pki/ca.crt copy.crt",
            f"echo '{ACCOUNT_TOKEN}' | kubectl create -f -; kubectl run client --image=nginx; sleep 20",
            "echo token $(kubeadm token create --ttl 0)",
            "echo token $(kubectl get secret robot -o jsonpath={.data.token} | base64 -d)",
            "echo token $(kubectl create token default --duration 100h)",
        )
        tokens = re.findall(r"^token (\S+)$", shown, re.MULTILINE)
        self.assertEqual(len(tokens), 3, shown)
        self.serve("--data-dir", "d", "--seed", "3")
        for token in tokens:
            self.assertIn("system:authenticated", self.user_of_token(token))
        self.stop()

        self.serve("--data-dir", "d", "--kubeconfig", "config")
        for token in tokens:
            self.assertIn("Unauthorized", self.user_of_token(token))
        call = f"{CALL_FROM_POD} https://kubernetes.default/api"
        self.assertIn("APIVersions", self.run_program("kubectl", "exec", "client", "--", "sh", "-c", call))
        template = "go-template={{.data.token|base64decode}}"
        self.assertIn("serviceaccount:default", self.user_of_token(self.kubectl(f"get secret robot -o {template}")))
        self.assertIn("system:authenticated", self.user_of_token(self.kubectl("create token default")))
        self.stop()

        shown = self.type_in(
            "d",
            "kubectl auth whoami -o jsonpath={.status.userInfo.username}",
            "cmp copy.crt /etc/kubernetes/pki/ca.crt && echo same",
            "kubectl get cm cluster-info -n kube-public -o yaml | grep -c $(base64 -w0 copy.crt)",
            "etcdctl get /registry/pods/default/ --prefix --keys-only",
            "kubectl create deployment web --image=nginx; kubectl rollout status deployment web",
        )
        self.assertRegex(shown, r"(?s)\nkubernetes-admin.*\nsame\n.*\n1\n.*\n/registry/pods/default/client.*rolled out")

    def test_a_damaged_key_file_is_refused_and_left_unchanged(self):
        (self.folder / "d").mkdir()
        (self.folder / "d/cluster.key").write_text("abcd\n")
        shown = self.run_program(KUBARIUM, "serve", "--port", "0", "--data-dir", "d", code=1)
        self.assertIn("d/cluster.key is damaged", shown)
        self.assertEqual((self.folder / "d/cluster.key").read_text(), "abcd\n")
