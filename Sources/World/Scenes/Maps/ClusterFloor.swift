/// The fixed layout of the map `cluster`.
///
/// ```
///  controller manager  scheduler │ what you asked for
///  API server with its gates ▶ etcd │ node      node
///  you ─────────────────────────────▶ Services lie across the nodes
/// ```
/// While the control plane is folded away, the objects and the nodes use the freed space.
struct ClusterFloor {
    /// The layout of one node.
    struct Room {
        let box: Rect
        let title: Rect
        let kubelet: Rect
        let runtime: Rect
        let proxy: Rect
        /// The area of its pods, in rows of `columns`.
        let pods: Rect
        let columns: Int
        let rows: Int
        /// Whether the node is too small for long labels.
        let isSmall: Bool

        var capacity: Int { columns * rows }
        var isWide: Bool { !isSmall && box.width > 200 }

        /// The position of the pod at `index` among `count` pods. If the pods do not fill one row,
        /// each pod gets more room for its name.
        func slot(_ index: Int, of count: Int) -> Rect {
            let cell = pods.cell(
                index, columns: min(columns, max(count, isSmall ? 1 : 2)),
                height: pods.height / rows, gap: 0)
            guard count <= columns, rows > 1 else {
                return Rect(cell.x + 1, cell.y, cell.width - 3, isSmall ? 24 : 34)
            }
            // If the pods fit in one row, that row can use the full height of the area.
            return Rect(cell.x + 1, cell.y + 24, cell.width - 3, 46)
        }

        /// The path from the API server to the kubelet, or back.
        func way(isUp: Bool) -> Path {
            let exit = ClusterFloor.server.bottom.moved(x: 110)
            let end = kubelet.top
            let bus = box.y == ClusterFloor.nodesTop ? ClusterFloor.bus : box.y - 4
            let points = [
                exit, Point(exit.x, exit.y + 24), Point(ClusterFloor.trunk, exit.y + 24),
                Point(ClusterFloor.trunk, bus), Point(end.x, bus), end,
            ]
            return Path(isUp ? points.reversed() : points)
        }
    }

    static let user = Rect(8, 344, 96, 36)
    static let controlPlane = Rect(8, 8, 428, 302)
    static let manager = Rect(16, 34, 222, 90)
    static let scheduler = Rect(244, 34, 184, 90)
    static let tray = Rect(249, 58, 174, 62)
    static let server = Rect(16, 200, 324, 72)
    static let etcd = Rect(366, 200, 62, 72)
    /// The x coordinate of the vertical part of the wire to the nodes.
    static let trunk = 444
    /// The y coordinate at which the wire to the nodes splits into branches.
    static let bus = 98
    /// The y coordinate of the first row of nodes.
    static let nodesTop = 116
    /// The most nodes that are drawn.
    static let roomsMax = 10
    /// The most Services that are drawn.
    static let barsMax = 3
    /// The maximum number of unscheduled pods that are drawn.
    static let waitingMax = 2

    static func gate(_ index: Int) -> Rect {
        Rect(server.x + 6, 234, server.width - 12, 0).cell(index, columns: 4, height: 30, gap: 4)
    }

    static func controller(_ index: Int) -> Rect {
        Rect(manager.x + 6, manager.y + 28, manager.width - 12, 0).cell(
            index, columns: 2, height: 26, gap: 4)
    }

    /// The path from the user into the API server.
    static let entrance = Path(user.top, Point(user.top.x, server.maxY))

    /// The path from the user along the gates to the gate `index`. Index 4 is past the last gate.
    static func entrance(toGate index: Int) -> Path {
        let end = Point(index < 4 ? gate(index).centre.x : server.maxX - 4, gate(0).maxY + 4)
        return Path(user.top, Point(user.top.x, end.y), end)
    }

    static let toStore = Path(Point(server.maxX, gate(0).centre.y), Point(etcd.x, gate(0).centre.y))

    /// The direct path from the user to etcd, bypassing the API server.
    static let bypass = Path(
        user.right.moved(y: -8), Point(etcd.centre.x, user.centre.y - 8), etcd.bottom)

    /// The path for watch events or writes between the API server and the scheduler or the controller manager.
    static func way(ofScheduler: Bool, isWrite: Bool) -> Path {
        let x = ofScheduler ? (isWrite ? 322 : 268) : (isWrite ? 170 : 80)
        let top = Point(x, manager.maxY)
        let bottom = Point(x, server.y)
        return isWrite ? Path(top, bottom) : Path(bottom, top)
    }

    let isFolded: Bool
    /// The rectangle around the user's requested objects.
    let wishes: Rect
    let rooms: [Room]
    /// The y coordinate of the line for connections that do not pass through a Service.
    let lane: Int
    private let bars: Rect

    /// All nodes have the same size, regardless of how many pods they have.
    init(nodes: Int, services: Int, isFolded: Bool) {
        self.isFolded = isFolded
        wishes = isFolded ? Rect(8, 6, 944, 82) : Rect(456, 8, 496, 72)
        let area = isFolded ? Rect(132, 98, 820, 286) : Rect(456, Self.nodesTop, 496, 268)
        let count = max(1, min(nodes, Self.roomsMax))
        let isSmall = count > (isFolded ? 5 : 3)
        let columns = isSmall ? (count + 1) / 2 : count
        let barsHeight = max(1, min(services, Self.barsMax)) * Self.barPitch
        let height = isSmall ? (area.height - barsHeight - 10) / 2 : area.height
        bars = Rect(area.x + 5, area.maxY - barsHeight - (isSmall ? 0 : 4), area.width - 10, 0)
        lane = bars.y + barsHeight - Self.barPitch + 10
        rooms = (0..<count).map { index in
            let box = area.cell(index, columns: columns, height: height, gap: 8)
            let free = isSmall ? box.maxY : box.maxY - barsHeight - 8
            return Self.room(in: box, above: free, isSmall: isSmall, isFolded: isFolded)
        }
    }

    private static let barPitch = 24

    private static func room(in box: Rect, above bottom: Int, isSmall: Bool, isFolded: Bool) -> Room
    {
        let row = Rect(box.x + 5, box.y + 5, box.width - 10, isSmall ? 18 : 24)
        let chips =
            box.width > 200
            ? (0..<3).map { row.cell($0, columns: 3, height: row.height, gap: 4) }
            : [
                Rect(row.x, row.y, row.width - 36, row.height),
                Rect(row.maxX - 34, row.y, 16, row.height),
                Rect(row.maxX - 16, row.y, 16, row.height),
            ]
        let title = Rect(box.x + 8, isFolded ? row.y : row.maxY + 2, box.width - 14, 18)
        let top = title.maxY + (isSmall ? 0 : isFolded ? 20 : 6)
        let rows = max(1, (bottom - top) / (isSmall ? 54 : 66))
        return Room(
            box: box, title: title, kubelet: chips[0], runtime: chips[1], proxy: chips[2],
            pods: Rect(box.x + 3, top, box.width - 8, min(bottom - top, rows * 76)),
            columns: max(1, (box.width - 8) / (isSmall ? 48 : isFolded ? 96 : 76)), rows: rows,
            isSmall: isSmall)
    }

    func bar(_ index: Int) -> Rect { bars.cell(index, columns: 1, height: 21, gap: 3) }

    /// The place of a pod without a node.
    func waiting(_ index: Int) -> Rect {
        if isFolded { return Rect(14, 130 + 70 * index, 108, 34) }
        let cell = Self.tray.cell(index, columns: Self.waitingMax, height: 0, gap: 0)
        return Rect(cell.x + 1, cell.y + 3, cell.width - 2, 26)
    }
}
