# For `make bench`: a race of the ReplicaSet controller that has more orders than the search may try.
actors: [replicaset]
setup: kubectl create deployment web --image=nginx --replicas=0; sleep 1
opening: [kubectl scale deployment web --replicas=3]
rules:
  - {text: Never more than three pods, holds: .pods | length <= 3, finding: more pods}
crashes: 2
orders: 500
