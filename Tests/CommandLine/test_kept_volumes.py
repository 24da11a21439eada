"""What a restart on --data-dir keeps of a pod's own volumes."""

import sqlite3
from contextlib import closing

from teacher import InFolder

POD = (
    "echo '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: nginx, "
    "volumeMounts: [{name: disk, mountPath: /disk}, {name: memory, mountPath: /memory}]}], "
    "volumes: [{name: disk, emptyDir: {}}, {name: memory, emptyDir: {medium: Memory}}]}}' | kubectl create -f -"
)


class KeptVolumeTests(InFolder):
    def restart(self, command):
        return self.kubarium("--data-dir", "d", typed=[command])

    def stored_volume_files(self):
        with closing(sqlite3.connect(self.folder / "d/machines.db")) as database:
            return {name.decode() for (name,) in database.execute("SELECT name FROM record WHERE store LIKE 'empty%'")}

    def test_an_empty_dir_on_disk_lasts_as_long_as_its_pod(self):
        self.restart(f"{POD}; sleep 30; kubectl exec p -- sh -c 'echo kept-$((1+1)) | tee /disk/a > /memory/b'")
        shown = self.restart("sleep 60; kubectl exec p -- sh -c 'cat /disk/a /memory/b; mv /disk/a /disk/c'")
        self.assertEqual(shown.count("kept-2"), 1)
        self.assertEqual(self.stored_volume_files(), {"/volumes", "/volumes/disk", "/volumes/disk/c"})
        self.assertIn("kept-2", self.restart("sleep 60; kubectl exec p -- cat /disk/c; kubectl delete pod p; sleep 90"))
        self.assertEqual(self.stored_volume_files(), set())
