"""Faults and tasks are judged correctly at seeds that put the cluster into a rare state."""

from teacher import InFolder


class RareSeedTests(InFolder):
    def test_a_broken_pod_network_is_noticed_on_a_node_without_pods_of_the_shop(self):
        # In the second drill, which has seed 14 and level 2, the scheduler uses only the healthy node.
        shown = self.kubarium("lint", "--faults", "no-configuration", "--drills", 2, "--from", 13)
        self.assertIn("2 drills: good", shown)

    def test_harm_that_is_done_just_before_check_is_judged(self):
        # Each task has a false solution that ends by changing a static pod or by stopping a kubelet.
        seeds = {"replace-a-node": 282, "renew-in-time": 1, "upgrade-a-worker": 1, "first-cluster": 1}
        for task, seed in seeds.items():
            with self.subTest(task):
                shown = self.kubarium("lint", "--tasks", task, "--drills", 1, "--from", seed, "--thorough")
                self.assertIn("1 drill: good", shown)
