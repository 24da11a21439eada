"""Faults and tasks are judged correctly at seeds that put the cluster into a rare state."""

from teacher import InFolder


class RareSeedTests(InFolder):
    def test_a_broken_pod_network_is_noticed_on_a_node_without_pods_of_the_shop(self):
        # In the second drill, which has seed 14 and level 2, the scheduler uses only the healthy node.
        shown = self.kubarium("lint", "--faults", "no-configuration", "--drills", 2, "--from", 13)
        self.assertIn("2 drills: good", shown)

    def test_a_manifest_that_is_edited_just_before_check_is_judged(self):
        # At this seed, lint tries the false solution that points every API server at one member of etcd.
        shown = self.kubarium("lint", "--tasks", "replace-a-node", "--drills", 1, "--from", 282)
        self.assertIn("1 drill: good", shown)
