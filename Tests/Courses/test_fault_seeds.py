"""Faults are judged correctly at seeds that put the cluster into a rare state."""

from teacher import InFolder


class RareSeedTests(InFolder):
    def test_a_broken_pod_network_is_noticed_on_a_node_without_pods_of_the_shop(self):
        # In the second drill, which has seed 14 and level 2, the scheduler uses only the healthy node.
        shown = self.kubarium("lint", "--faults", "no-configuration", "--drills", 2, "--from", 13)
        self.assertIn("2 drills: good", shown)
