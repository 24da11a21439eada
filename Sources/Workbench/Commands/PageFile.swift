import API
import Encoding
import Foundation
import PageBridge
import PageData
import Phrases
import REPL

/// Writes one HTML file that contains both the presenter's page and a demonstration's deck.
///
/// Each script and the deck are embedded as Base64 `data:` URLs, so text from a lab or a pod never
/// appears in the HTML itself.
struct PageFile {
    /// The tag in the HTML head that identifies a file written by this type.
    static let mark = #"<meta name="generator" content="kubarium demo --html">"#

    static let page = "presenter.html"
    private static let entry = "lecture/presenter.js"
    /// The texts of the page's files and libraries, by their paths in the folder `page`.
    private var files: [String: String]

    /// Reads the page's files from the folder `page` in `home`.
    init(home: String) throws(Failure) {
        let program = Bundle.main.executablePath ?? CommandLine.arguments[0]
        do {
            files = try PageLibraries(home: home, program: program).read(PageLibraries.markdown)
        } catch {
            throw Failure(error.description, code: 1)
        }
        files.merge(PageFolder.read(in: home)) { _, own in own }
        guard files[Self.page] != nil else {
            throw Failure(
                "\(home)/page is missing; copy it there from Kubarium's own folder of labs", code: 1
            )
        }
    }

    func text(of deck: Value, language: Language) -> String {
        var files = files
        files["settings.js"] = PageSettings(language: language, deck: deck).script
        var modules = [Self.entry]
        var next = 0
        while next < modules.count {
            let module = modules[next]
            // A module at a `data:` URL cannot use relative imports, so use the import map's names.
            let source = files[module] ?? ""
            files[module] = source.replacing(/(?m)^(import .* from ")(\.[^"]+)/) { match in
                let imported = Self.path(of: match.2, importedBy: module)
                if !modules.contains(imported) { modules.append(imported) }
                return "\(match.1)\(imported)"
            }
            next += 1
        }
        func address(_ path: String) -> String {
            let type = path.hasSuffix(".css") ? "css" : "javascript"
            return "data:text/\(type);charset=utf-8;base64,"
                + Base64.encode(Array((files[path] ?? "").utf8))
        }
        let map: Value = [
            "imports": .object(Object(modules.dropFirst().map { ($0, .string(address($0))) }))
        ]
        return (files[Self.page] ?? "")
            .replacing(/(src|href)="([\w\/-]+\.(?:js|css))"/) {
                "\($0.1)=\"\(address(String($0.2)))\""
            }
            .replacing(
                "<title>",
                with:
                    "\(Self.mark)\n<script type=\"importmap\">\(JSONWriter.text(map))</script>\n<title>",
                maxReplacements: 1)
    }

    /// Resolves a relative import: `../map/film.js` in `lecture/slides.js` is `map/film.js`.
    private static func path(of relativePath: Substring, importedBy module: String) -> String {
        let folder = URL(fileURLWithPath: "/" + module).deletingLastPathComponent()
        return String(folder.appending(path: relativePath).standardized.path.dropFirst())
    }
}
