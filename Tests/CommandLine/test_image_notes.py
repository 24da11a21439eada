"""The prompt says where an image of the catalog can differ from the real one."""

import re

from teacher import InFolder

DIGEST = "sha256:9f3c1b7a52e04d68a1c7e90b3d5f2a846c0e7b19d4a3f85267cb10e9a7d43f51"


class ImageNoteTests(InFolder):
    def notes(self, *typed):
        """The notes that follow each of the typed lines."""
        parts = self.kubarium("--no-state", typed=typed).split("]$ ")[1:]
        return [" ".join(re.findall(r"(?m)^## +(.*)", part)) for part in parts[: len(typed)]]

    def test_only_a_digest_that_the_cluster_has_not_shown_gets_a_note(self):
        unknown, shown = self.notes(
            f"k run a --image=nginx@{DIGEST}; k run b --image=busybox -- sleep 999; sleep 20",
            "k run c --image=$(k get pod b -o jsonpath={..imageID}) -- sleep 999; sleep 20",
        )
        self.assertIn(f"nginx@{DIGEST} (Kubarium cannot check that this digest exists)", unknown)
        self.assertNotIn("exists", shown)

    def test_a_stand_in_says_that_it_lacks_the_files_of_the_real_image(self):
        _, read, listed, other = self.notes(
            "k run a --image=fluentd; k run b --image=tomcat; k run c --image=nginx; sleep 30",
            "k exec a -- cat /fluentd/etc/fluent.conf",
            "k exec b -- ls /usr/local/tomcat",
            "k exec a -- cat /tmp/none; k exec c -- cat /etc/none; true",
        )
        self.assertRegex(read, "fluentd is a stand-in .* may have /fluentd/etc/fluent.conf")
        self.assertIn("tomcat is a stand-in", listed)
        self.assertNotIn("stand-in", other)
