/// A place in a `Scene`. `y` grows downwards.
struct Point: Hashable {
    let x: Int
    let y: Int

    init(_ x: Int, _ y: Int) {
        self.x = x
        self.y = y
    }

    func moved(x: Int = 0, y: Int = 0) -> Point { Point(self.x + x, self.y + y) }

    /// Returns the point that lies `percent` of the way to `other`.
    func towards(_ other: Point, percent: Int) -> Point {
        moved(x: (other.x - x) * percent / 100, y: (other.y - y) * percent / 100)
    }

    /// The point `length` away from this one, in the direction of `other`.
    func towards(_ other: Point, length: Int) -> Point {
        let whole = max(1, distance(to: other))
        return moved(x: (other.x - x) * length / whole, y: (other.y - y) * length / whole)
    }

    func distance(to other: Point) -> Int {
        Int(Double((other.x - x) * (other.x - x) + (other.y - y) * (other.y - y)).squareRoot())
    }
}

/// The place and size of a shape.
struct Rect: Hashable {
    static let zero = Rect(0, 0, 0, 0)

    let x: Int
    let y: Int
    let width: Int
    let height: Int

    init(_ x: Int, _ y: Int, _ width: Int, _ height: Int) {
        self.x = x
        self.y = y
        self.width = width
        self.height = height
    }

    init(around centre: Point, _ width: Int, _ height: Int) {
        self.init(centre.x - width / 2, centre.y - height / 2, width, height)
    }

    var maxX: Int { x + width }
    var maxY: Int { y + height }
    var centre: Point { Point(x + width / 2, y + height / 2) }

    // The midpoints of the rectangle's edges.
    var left: Point { Point(x, centre.y) }
    var right: Point { Point(maxX, centre.y) }
    var top: Point { Point(centre.x, y) }
    var bottom: Point { Point(centre.x, maxY) }

    /// The cell at `index` when the rectangle is filled row by row with `columns` cells of `height`.
    func cell(_ index: Int, columns: Int, height: Int, gap: Int) -> Rect {
        let each = (width - gap * (columns - 1)) / columns
        return Rect(
            x + index % columns * (each + gap), y + index / columns * (height + gap), each, height)
    }
}

/// The line that a wire or a token follows.
struct Path: Hashable {
    /// The path in the syntax of SVG.
    let text: String
    let middle: Point
    let end: Point

    /// Straight lines through two or more `points`. `middle` lies on the longest line.
    init(_ points: Point...) { self.init(points) }

    init(_ points: [Point]) {
        text = "M" + points.map { "\($0.x) \($0.y)" }.joined(separator: "L")
        let longest = zip(points, points.dropFirst()).max {
            $0.0.distance(to: $0.1) < $1.0.distance(to: $1.1)
        }
        middle = longest.map { $0.towards($1, percent: 50) } ?? points[0]
        end = points[points.count - 1]
    }

    /// A curve that leaves `start` and reaches `end` horizontally.
    init(from start: Point, to end: Point) {
        middle = start.towards(end, percent: 50)
        self.end = end
        text =
            "M\(start.x) \(start.y)C\(middle.x) \(start.y) \(middle.x) \(end.y) \(end.x) \(end.y)"
    }
}
