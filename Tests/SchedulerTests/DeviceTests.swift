import API
import Simulation
import TestSupport
import Testing

@testable import Scheduler

@Suite("devices", .contained)
struct DeviceTests {
    /// Two nodes with cards of two models; `b0` is in use.
    private static let slices: [ResourceSlice] = [
        slice("a", [("a0", "small", 16), ("a1", "large", 80), ("a2", "small", 16)]),
        slice("b", [("b0", "large", 80), ("b1", "small", 16), ("b2", "large", 80)]),
    ]

    private static func slice(_ node: String, _ cards: [(String, String, Int)]) -> ResourceSlice {
        var slice = ResourceSlice(name: node)
        slice.value["spec"] = [
            "driver": "gpu.example.com", "nodeName": .string(node),
            "pool": ["name": .string(node), "generation": 1, "resourceSliceCount": 1],
            "devices": .array(
                cards.map { name, model, memory in
                    [
                        "name": .string(name), "attributes": ["model": ["string": .string(model)]],
                        "capacity": ["memory": ["value": .string("\(memory)Gi")]],
                    ]
                }),
        ]
        return slice
    }

    private static func allocate(_ devices: Value, on node: String) -> [String]? {
        var card = DeviceClass(name: "card")
        card.value["spec"] = [
            "selectors": [["cel": ["expression": "device.driver == 'gpu.example.com'"]]]
        ]
        var other = ResourceClaim(namespace: "default", name: "other")
        other.allocation = [
            "devices": [
                "results": [["driver": "gpu.example.com", "pool": "b", "device": "b0"]]
            ]
        ]
        var claim = ResourceClaim(namespace: "default", name: "claim")
        claim.value["spec"] = ["devices": devices]
        let found = DeviceAllocator.allocate(
            [claim],
            from: DeviceInventory(slices: slices, classes: [card], claims: [other]),
            on: Node(name: node))
        return found?.first.map {
            ($0["devices"]["results"].array ?? []).compactMap { $0["device"].string }
        }
    }

    private static func request(_ members: Value) -> Value {
        var wish: Value = ["deviceClassName": "card"]
        for (name, value) in members.object ?? Object() { wish[name] = value }
        return ["name": "card", "exactly": wish]
    }

    @Test("a claim gets the devices that its class and its expressions choose")
    func selectors() {
        let large = Self.request([
            "selectors": [
                [
                    "cel": [
                        "expression": """
                        device.attributes['gpu.example.com'].model == 'large' && \
                        device.capacity['gpu.example.com'].memory.isGreaterThan(quantity('40Gi'))
                        """
                    ]
                ]
            ]
        ])
        #expect(Self.allocate(["requests": [large]], on: "a") == ["a1"])
        // The first one is in use.
        #expect(Self.allocate(["requests": [large]], on: "b") == ["b2"])
        #expect(Self.allocate(["requests": [large]], on: "c") == nil)
    }

    @Test("a selector fails on a missing attribute, unless it tests for the attribute first")
    func missingAttribute() {
        func failure(_ expression: String) -> String? {
            let request = Self.request(["selectors": [["cel": ["expression": .string(expression)]]]]
            )
            return DeviceInventory(
                slices: Self.slices, classes: [DeviceClass(name: "card")], claims: []
            )
            .selectorFailure(
                for: DeviceRequest(request), of: NamespacedName(namespace: "default", name: "c"))
        }
        #expect(
            failure("device.attributes['gpu.example.com'].speed == 1")
                == "claim default/c: selector #0: CEL runtime error: no such key: speed")
        #expect(failure("has(device.attributes['nic.example.com'].speed)") == nil)
        let guarded =
            "'nic.example.com' in device.attributes && device.attributes['nic.example.com'].speed == 1"
        #expect(failure(guarded) == nil)
    }

    @Test("the search backtracks until it finds devices with matching attributes")
    func constraints() {
        let pair: Value = [
            "requests": [Self.request(["count": 2])],
            "constraints": [["matchAttribute": "gpu.example.com/model"]],
        ]
        #expect(Self.allocate(pair, on: "a") == ["a0", "a2"])
        #expect(Self.allocate(pair, on: "b") == nil)
        #expect(Self.allocate(["requests": [Self.request(["count": 2])]], on: "b") == ["b1", "b2"])
    }

    @Test("devices with a distinctAttribute constraint get different values")
    func distinct() {
        func devices(_ count: Value) -> Value {
            [
                "requests": [Self.request(["count": count])],
                "constraints": [["distinctAttribute": "gpu.example.com/model"]],
            ]
        }
        #expect(Self.allocate(devices(2), on: "a") == ["a0", "a1"])
        #expect(Self.allocate(devices(3), on: "a") == nil)
    }

    @Test("an unsupported field of a request or a device is reported by name")
    func unsupported() {
        func field(_ members: Value, device: Value) -> String? {
            var slice = Self.slice("a", [])
            slice.value["spec"]["devices"] = [device]
            return DeviceInventory(
                slices: [slice], classes: [DeviceClass(name: "card")], claims: []
            )
            .unsupportedField(for: DeviceRequest(Self.request(members)))
        }
        #expect(field(["adminAccess": false], device: ["name": "d"]) == nil)
        #expect(field(["adminAccess": true], device: ["name": "d"]) == "adminAccess")
        #expect(field([:], device: ["name": "d", "taints": [["key": "broken"]]]) == "taints")
    }

    @Test(
        "mode All fails if a device is in use; the first available alternative is chosen")
    func modes() {
        let all = Self.request(["allocationMode": "All"])
        #expect(Self.allocate(["requests": [all]], on: "a") == ["a0", "a1", "a2"])
        #expect(Self.allocate(["requests": [all]], on: "b") == nil)
        let either: Value = [
            "name": "card",
            "firstAvailable": [
                ["name": "many", "deviceClassName": "card", "count": 3],
                ["name": "one", "deviceClassName": "card", "count": 1],
            ],
        ]
        #expect(Self.allocate(["requests": [either]], on: "a") == ["a0", "a1", "a2"])
        #expect(Self.allocate(["requests": [either]], on: "b") == ["b1"])
    }
}
