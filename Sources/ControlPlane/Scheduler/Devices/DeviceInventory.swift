package import API
import CEL

/// The devices that drivers offer, and which of them are in use.
package struct DeviceInventory: Sendable {
    /// Identifies a device; its name is unique only within its pool.
    package struct DeviceID: Hashable, Sendable {
        package var driver, pool, name: String
    }

    package struct Device: Sendable {
        package let id: DeviceID
        /// The nodes that can use the device; nil if all nodes can.
        package let place: ResourceSlice.Place?
        let value: Value

        /// The value of an attribute. A name without a domain is in the driver's domain.
        func attribute(_ name: String) -> Value? {
            let attributes = value["attributes"]
            let own = id.driver + "/"
            let short = name.hasPrefix(own) ? String(name.dropFirst(own.count)) : name
            return attributes[name] ?? attributes[short]
        }
    }

    /// The devices, in the order of their slices.
    package let devices: [Device]
    private let classes: [String: DeviceClass]
    let taken: Set<DeviceID>

    /// `claims` must include the claims of all pods.
    package init(slices: [ResourceSlice], classes: [DeviceClass], claims: [ResourceClaim]) {
        var newest: [String: Int] = [:]
        for slice in slices {
            newest[Self.pool(slice)] = max(newest[Self.pool(slice)] ?? 0, slice.generation)
        }
        let current = slices.filter { newest[Self.pool($0)] == $0.generation }
        devices = current.flatMap { slice in
            slice.devices.map { device in
                Device(
                    id: DeviceID(
                        driver: slice.driver, pool: slice.pool, name: device["name"].string ?? ""),
                    place: slice.place, value: device)
            }
        }
        self.classes = Dictionary(
            classes.map { ($0.metadata.name, $0) }, uniquingKeysWith: { first, _ in first })
        taken = Set(claims.flatMap(Self.devices(of:)))
    }

    private static func pool(_ slice: ResourceSlice) -> String { "\(slice.driver)/\(slice.pool)" }

    private static func devices(of claim: ResourceClaim) -> [DeviceID] {
        (claim.allocation?["devices"]["results"].array ?? []).map { result in
            DeviceID(
                driver: result["driver"].string ?? "", pool: result["pool"].string ?? "",
                name: result["device"].string ?? "")
        }
    }

    /// Nil for a class that does not exist.
    func deviceClass(_ name: String) -> DeviceClass? { classes[name] }

    /// The indexes of the `devices` that match the selectors of a request and of its class.
    ///
    /// - Parameter node: The node whose devices are considered; nil for all nodes.
    func choices(_ wish: DeviceRequest.Alternative, on node: Node?) -> [Int] {
        guard let selectors = classes[wish.className]?.selectors else { return [] }
        let programs = (selectors + wish.selectors).map { try? DeviceSelector($0) }
        return devices.indices.filter { index in
            let device = devices[index]
            if let node, device.place?.includes(node) == false { return false }
            return programs.allSatisfy {
                (try? $0?.selects(device.value, of: device.id.driver)) ?? false
            }
        }
    }

    /// The first error from evaluating a selector on a free device. Such an error keeps the pod Pending.
    ///
    /// The search in a pool stops once enough devices are found, so the pool's remaining devices cause no error.
    func selectorFailure(for request: DeviceRequest, of claim: NamespacedName) -> String? {
        for wish in request.alternatives {
            let owners: [(name: String, selectors: [String])] = [
                ("class \(wish.className)", classes[wish.className]?.selectors ?? []),
                ("claim \(claim)", wish.selectors),
            ]
            let selectors: [(name: String, program: DeviceSelector)] = owners.flatMap { owner in
                owner.selectors.enumerated().compactMap { index, source in
                    (try? DeviceSelector(source)).map { ("\(owner.name): selector #\(index)", $0) }
                }
            }
            let wanted = wish.count ?? .max
            var found: [[String]: Int] = [:]
            search: for device in devices where !taken.contains(device.id) {
                let pool = [device.id.driver, device.id.pool]
                guard found[pool, default: 0] < wanted else { continue }
                for (name, program) in selectors {
                    do throws(CELError) {
                        guard try program.selects(device.value, of: device.id.driver) else {
                            continue search
                        }
                    } catch { return "\(name): CEL runtime error: \(error.description)" }
                }
                found[pool, default: 0] += 1
            }
            if found.values.contains(wanted) { return nil }
        }
        return nil
    }

    /// The first field in `request`, or in a device that it selects, that `DeviceAllocator` does not support.
    func unsupportedField(for request: DeviceRequest) -> String? {
        func first(of fields: [String], in values: [Value]) -> String? {
            fields.first { field in
                values.compactMap { $0[field] }.contains { ![.null, false, [], [:]].contains($0) }
            }
        }
        let wishes = request.value["exactly"].map { [$0] } ?? request.value.list("firstAvailable")
        let selected = request.alternatives.flatMap { choices($0, on: nil) }.map {
            devices[$0].value
        }
        return first(of: ["adminAccess", "capacity"], in: wishes)
            ?? first(of: ["taints", "consumesCounters", "allowMultipleAllocations"], in: selected)
    }
}
