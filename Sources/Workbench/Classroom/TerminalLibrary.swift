import Foundation
import Labs

/// xterm.js, which draws the page's terminal: version 3.8 (Debian 12) or 5.3 (Debian 13).
///
/// In Debian 12, the package libjs-xterm has an empty bundle, so the script is built from the CommonJS modules of
/// node-xterm. This does not require Node.js. Version 5.3 is a single CommonJS module.
struct TerminalLibrary {
    /// A location where xterm.js may be installed.
    struct Place {
        let modules: String
        let style: String

        static let debian = Place(
            modules: "/usr/share/nodejs/xterm/lib", style: "/usr/share/javascript/xterm/xterm.css")

        /// The copy that `Scripts/package/xterm.sh` puts beside `labs` and `page`.
        static func installed(in home: String) -> Place {
            Place(modules: home + "/xterm/lib", style: home + "/xterm/xterm.css")
        }
    }

    /// A script that defines a table of the modules. `page/shared/xterm-loader.js` loads them from that table.
    let script: String
    let style: String

    /// Reads the first of `places` that has the library.
    init(in places: [Place]) throws {
        guard
            let place = places.first(where: {
                [$0.modules + "/xterm.js", $0.style].allSatisfy(FileManager.default.fileExists)
            })
        else {
            throw Refusal(
                "the page's terminal needs xterm.js: sudo apt-get install libjs-xterm node-xterm")
        }
        let modules = try FileManager.default.subpathsOfDirectory(atPath: place.modules)
            .filter { $0.hasSuffix(".js") && !$0.hasSuffix(".test.js") }.sorted().map { path in
                let text = try String(contentsOfFile: "\(place.modules)/\(path)", encoding: .utf8)
                return "'/\(path.dropLast(3))'(require, module, exports) {\n\(text)\n},\n"
            }
        script = "export default {\n" + modules.joined() + "};\n"
        style = try String(contentsOfFile: place.style, encoding: .utf8)
    }
}

extension ClassSettings {
    /// Where to look for xterm.js: beside the labs, beside the program, and in Debian's packages.
    var terminalPlaces: [TerminalLibrary.Place] {
        let programs = URL(fileURLWithPath: program).deletingLastPathComponent().path
        return [
            .installed(in: library.home), .installed(in: programs + "/../share/kubarium"), .debian,
        ]
    }
}
