import API
import Encoding

/// Finds the Killercoda scenarios below a folder. If there is a `structure.json`, that file selects
/// and orders the scenarios. Otherwise all scenarios are used, sorted by name.
struct ScenarioList {
    struct Item {
        let path: String
        let title: String?
    }

    private(set) var items: [Item] = []
    private(set) var problems: [LabError] = []
    /// The folders of the scenarios that a `structure.json` leaves out.
    private(set) var unlisted: [String] = []
    private let folder: LabFolder
    private var visited: Set<String> = []

    init(_ folder: LabFolder) {
        self.folder = folder
        visit("", title: nil)
        // Add nested scenarios (those inside another scenario's folder) last, so that they do not
        // shift the numbers of the scenarios found above.
        let outer = items.map { $0.path.isEmpty ? "" : $0.path + "/" }
        for file in folder.files(below: "") where file.hasSuffix("/index.json") {
            let path = String(file.dropLast("/index.json".count))
            guard !visited.contains(path), (try? Self.json(file, in: folder))?["details"] != nil
            else {
                continue
            }
            if let head = outer.first(where: path.hasPrefix) {
                if !path.hasPrefix(head + "assets") { items.append(Item(path: path, title: nil)) }
            } else {
                unlisted.append(path)
            }
        }
    }

    /// Reads the file `name`, which must contain a JSON object.
    static func json(_ name: String, in folder: LabFolder) throws(LabError) -> Value {
        let text = try folder.text(name)
        let value: Value
        do { value = try JSONParser.parse(text) } catch {
            throw LabError("\(folder.path(of: name)) is no valid JSON: \(error)")
        }
        guard value.object != nil else {
            throw LabError("\(folder.path(of: name)) is no JSON object")
        }
        return value
    }

    private mutating func visit(_ path: String, title: String?) {
        guard visited.count < LabFolder.mostFiles, visited.insert(path).inserted else { return }
        let head = path.isEmpty ? "" : path + "/"
        if folder.has(head + "index.json") { return items.append(Item(path: path, title: title)) }
        guard folder.has(head + "structure.json") else {
            // Do not search the folder of a Kubarium lab, which may contain any file.
            guard !folder.has(head + "lab.md") else { return }
            for name in folder.folders(in: path) { visit(head + name, title: nil) }
            return
        }
        let listed: [Value]
        do { listed = try Self.json(head + "structure.json", in: folder).list("items") } catch {
            return problems.append(error)
        }
        for item in listed {
            do {
                visit(try folder.resolve(head + item.text("path")), title: item["title"].string)
            } catch {
                problems.append(LabError("\(folder.path(of: head + "structure.json")): \(error)"))
            }
        }
    }
}
