import API
import Diagnosis
import Encoding
import Phrases
import Races
import Scenes
import TestSupport
import Testing

@testable import Session

/// A drawing as the page gets it, with the whole picture of each hop.
struct Picture {
    let shapes: [Value]
    let hops: [Value]
    let frames: [[Value]]
    let height: Int?

    /// Also checks that all ids are unique, and that all shapes lie inside the frame.
    init(_ words: String, _ console: SessionConsole) throws {
        let maker = SceneMaker(
            ClusterReader(console.session.cluster), board: console.session.control.board,
            raceEnd: console.session.control.race.historyIDAtEnd)
        let drawing = try maker.page(
            SceneName(words.parts(between: " ")), flows: console.session.control.traffic.flows,
            in: .english)["drawing"]
        shapes = try #require(drawing).list("shapes")
        hops = drawing["film"]?.list("hops") ?? []
        height = drawing["height"].int
        var frame = shapes
        frames = hops.map { hop in
            let changed = hop.texts("drop") + hop.list("put").map { $0.text("id") }
            frame = frame.filter { !changed.contains($0.text("id")) } + hop.list("put")
            return frame
        }
        #expect(Set(hops.map { $0.text("key") }).count == hops.count, "\(words)")
        for frame in [shapes] + frames {
            #expect(Set(frame.map { $0.text("id") }).count == frame.count, "\(words)")
            for shape in frame {
                let box = shape.list("box").compactMap(\.int)
                #expect(
                    box.isEmpty || box[0] >= 0 && box[1] >= 0 && box[0] + box[2] <= 960, "\(shape)")

            }
        }
    }

    var captions: [String] { hops.map { $0.text("caption") } }

    subscript(id: String) -> Value? { shapes.first { $0.text("id") == id } }

    /// Returns a text such as `pod/web good` for each pod in `frame`.
    static func pods(in frame: [Value]) -> [String] {
        frame.filter { $0.text("form") == "pod" }.map { "\($0.text("id")) \($0.text("state"))" }
            .sorted()
    }
}
