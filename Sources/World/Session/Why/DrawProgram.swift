import API
import Cluster
import Diagnosis
import Machine
import Phrases
import Races
import Scenes
import Simulation
import Userland

/// `draw SCENE`: shows the cluster as a diagram. Without a scene, draws the open step's scene or lists all scenes.
struct DrawProgram: Applet {
    static let usage =
        "[SCENE [OBJECT]] [-n NAMESPACE] [--svg FILE | --sentences | --json | --list]"

    let reader: ClusterReader
    let control: SessionControl

    func main(_ call: Call) async throws -> Int32 {
        if let refusal = control.refusalOfInsight { return try await call.fail(refusal) }
        let options = try Options(call.arguments, table: "n,namespace= svg= sentences json list")
        let language = control.language
        let forms = ["svg", "sentences", "json", "list"].filter(options.has)
        guard forms.count <= 1, options.operands.isEmpty || forms != ["list"] else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        let scene: Scene?
        do throws(SceneRefusal) {
            let isNamed = !options.operands.isEmpty || options.has("n")
            let name =
                isNamed
                ? try SceneName(
                    options.operands.isEmpty ? ["owners"] : options.operands,
                    namespace: options["n"]) : control.scene
            let maker = SceneMaker(
                reader, board: control.board, raceEnd: control.race.historyIDAtEnd,
                namespace: call.process.contextNamespace)
            scene = forms == ["list"] ? nil : try name.map(maker.scene)
        } catch {
            return try await call.fail("draw: " + error.reason.text(in: language))
        }
        guard let scene else {
            let lines = Self.list(in: language)
            if forms.isEmpty || forms == ["list"] { return try await call.succeed(lines) }
            return try await call.fail(
                Phrase("draw: name a scene:", "draw：请指定一幅图：").text(in: language) + "\n" + lines)
        }
        if let path = options["svg"] {
            try call.save(Array(scene.svg(in: language).utf8), as: path)
            try await call.print(
                Phrase("a picture is in \(path)", "图片已保存到 \(path)").text(in: language))
        } else if options.has("json") {
            try await call.write(
                JSONWriter.pretty(scene.value(in: language), escapesHTML: false) + [10])
        } else {
            try await call.print(
                options.has("sentences") ? scene.sentences(in: language) : scene.lines(in: language)
            )
        }
        return 0
    }

    private static func list(in language: Language) -> String {
        let rows =
            SceneName.Kind.listed.map(\.summary) + [
                ("... --svg FILE", Phrase("the same as a picture file", "把同一幅图保存为图片文件")),
                (
                    "... --sentences",
                    Phrase("the same in words, for a screen reader", "用文字描述同一幅图，供读屏软件使用")
                ),
            ]
        return rows.map {
            TextWidth.row("draw \($0)".padding(to: 27), $1.text(in: language), width: 80)
        }.joined(separator: "\n")
    }
}
