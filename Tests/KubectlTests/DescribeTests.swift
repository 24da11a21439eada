import API
import Simulation
import TestSupport
import Testing

@testable import Kubectl

/// Cases that the recordings lack. The expected texts are the output of kubectl 1.36.
@Suite("describe", .contained)
struct DescribeTests {
    private func text(_ object: Value, _ write: (Value, inout Description) -> Void) -> String {
        var out = Description(now: SimulatedInstant(secondsSinceEpoch: 0))
        write(object, &out)
        return out.aligned
    }

    @Test("describe prints a CSI volume with its node affinity")
    func volume() {
        let term: Value = [
            "matchExpressions": [
                ["key": "a", "operator": "Exists"],
                ["key": "b", "operator": "NotIn", "values": ["x", "y"]],
            ]
        ]
        let volume: Value = [
            "metadata": ["name": "pv"],
            "spec": [
                "capacity": ["storage": "2Gi"], "accessModes": ["ReadWriteMany"],
                "nodeAffinity": ["required": ["nodeSelectorTerms": [term]]],
                "csi": [
                    "driver": "d.example.com", "volumeHandle": "h",
                    "volumeAttributes": ["a": "b", "c": "d"],
                ],
            ],
        ]
        let text = text(volume) { DescribeStorage.write(volume: $0, &$1) }
        #expect(
            text.hasSuffix(
                """
                Node Affinity:     
                  Required Terms:  
                    Term 0:        a exists
                                   b notin [x, y]
                Message:           
                Source:
                    Type:              CSI (a Container Storage Interface (CSI) volume source)
                    Driver:            d.example.com
                    FSType:            
                    VolumeHandle:      h
                    ReadOnly:          false
                    VolumeAttributes:      a=b
                                           c=d

                """))
    }

    @Test("describe prints a node's CSI drivers")
    func drivers() {
        let node: Value = [
            "metadata": ["name": "node1", "creationTimestamp": "2026-12-23T13:50:16Z"],
            "spec": [
                "drivers": [
                    [
                        "name": "d.example.com", "nodeID": "n", "topologyKeys": ["z"],
                        "allocatable": ["count": 5],
                    ]
                ]
            ],
        ]
        #expect(
            text(node) { DescribeStorage.write(driversOf: $0, &$1) } == """
                Name:               node1
                Labels:             <none>
                Annotations:        <none>
                CreationTimestamp:  Wed, 23 Dec 2026 13:50:16 +0000
                Spec:
                  Drivers:
                    d.example.com:
                      Node ID:  n
                      Allocatables:
                        Count:        5
                      Topology Keys:  [z]

                """)
    }

    @Test("describe prints a ServiceCIDR with its conditions")
    func addresses() {
        let range: Value = [
            "metadata": ["name": "kubernetes"], "spec": ["cidrs": ["10.96.0.0/12"]],
            "status": [
                "conditions": [
                    [
                        "type": "Ready", "status": "True", "reason": "",
                        "message": "Kubernetes Service CIDR is ready",
                        "lastTransitionTime": "2026-12-23T13:00:36Z",
                    ]
                ]
            ],
        ]
        #expect(
            text(range) { DescribeAddresses.write(range: $0, &$1) } == """
                Name:         kubernetes
                Labels:       <none>
                Annotations:  <none>
                CIDRs:        10.96.0.0/12
                Status:
                Conditions:
                  Type   Status  LastTransitionTime               Reason  Message
                  ----   ------  ------------------               ------  -------
                  Ready  True    Wed, 23 Dec 2026 13:00:36 +0000          Kubernetes Service CIDR is ready

                """)
        let address: Value = [
            "metadata": ["name": "10.96.0.1"],
            "spec": [
                "parentRef": [
                    "resource": "services", "namespace": "default", "name": "kubernetes",
                ]
            ],
        ]
        #expect(
            text(address) { DescribeAddresses.write(address: $0, &$1) } == """
                Name:         10.96.0.1
                Labels:       <none>
                Annotations:  <none>
                Parent Reference:
                  Group:      
                  Resource:   services
                  Namespace:  default
                  Name:       kubernetes

                """)
    }

    @Test("describe explains the scopes of a quota")
    func scopes() {
        let quota: Value = [
            "metadata": ["name": "q", "namespace": "d"], "spec": ["scopes": ["NotBestEffort"]],
        ]
        #expect(
            text(quota) { DescribeLimits.write(quota: $0, &$1) } == """
                Name:       q
                Namespace:  d
                Scopes:     NotBestEffort
                 * Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.
                Resource  Used  Hard
                --------  ----  ----

                """)
    }
}
