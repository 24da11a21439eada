import Encoding
package import Drills
import Phrases
import UserFiles

/// Reads the files from which drills are made: `labs/drills`, and a teacher's folder `ownFaults`.
///
/// A teacher's own labs may come with another `labs/drills` folder. If that folder has an
/// `application.txt`, the folder replaces the built-in drills. Otherwise the folder adds to them.
extension LabLibrary {
    /// Reads all drill files.
    ///
    /// - Parameter onIgnored: Gets each key that is accepted but has no effect, and its file.
    /// - Throws: If `application.txt` cannot be read, or `ownFaults` is not a folder.
    package func faultCatalog(onIgnored: (_ key: String, _ path: String) -> Void = { _, _ in })
        throws(LabError) -> FaultCatalog
    {
        var ignored: [(key: String, path: String)] = []
        defer { for (key, path) in ignored { onIgnored(key, path) } }
        func drillFile(_ path: String) throws(DrillError) -> DrillFile {
            let written = try self.drillFile(path)
            // The key `seeds` is accepted and ignored.
            if written.keys.contains("seeds") { ignored.append(("seeds", path)) }
            return written.removing("seeds")
        }
        let application = shared("drills/application.txt")
        let folders = [String(application.dropLast("/application.txt".count)), shared("drills")]
        if let ownFaults, RealFile(ownFaults).names == nil {
            throw LabError("KUBARIUM_FAULTS names no folder that can be read: \(ownFaults)")
        }
        var problems: [DrillError] = []
        var seen: Set<String> = []
        func files(below folder: String) -> [DrillFile] {
            guard let real = SafeFolder(path: folder), seen.insert(real.path).inserted else {
                return []
            }
            let paths = real.entries(limit: .max) { _ in true }.map(\.name)
            return paths.filter { $0.lowercased().hasSuffix(".txt") && !("/" + $0).contains("/.") }
                .sorted()
                .compactMap { path in
                    do throws(DrillError) { return try drillFile(folder + "/" + path) } catch {
                        problems.append(error)
                        return nil
                    }
                }
        }
        func all(_ name: String) -> [DrillFile] {
            folders.flatMap { files(below: "\($0)/\(name)") }
        }
        // Read these files only from the folder of `application.txt`, because they describe that
        // application. A teacher's application never uses the built-in files.
        func beside(_ name: String) throws(DrillError) -> DrillFile? {
            let path = "\(folders[0])/\(name).txt"
            return RealFile(path).exists ? try drillFile(path) : nil
        }
        return try explaining { () throws(DrillError) in
            var found = FaultCatalog.Files(shop: try drillFile(application))
            found.applications = all("applications")
            found.parts = all("parts")
            found.faults = all("faults") + (ownFaults.map(files) ?? [])
            found.tasks = all("tasks")
            found.protections = try beside("protections")
            found.toolbox = try beside("toolbox")
            found.curricula = try beside("curricula")
            found.phrases = try beside("phrases")
            return FaultCatalog(found, problems: problems)
        }
    }

    private func drillFile(_ path: String) throws(DrillError) -> DrillFile {
        let bytes: [UInt8]
        do { bytes = try RealFile(path).read() } catch {
            throw DrillError("\(path) cannot be read: \(error)")
        }
        let text: String
        do { text = try TextFile.text(bytes, named: path) } catch {
            throw DrillError("\(error)")
        }
        let lines = TextFile.lines(text).map(String.init)
        return try DrillFile(lines: lines, path: path)
    }

    /// Returns the lab for the drill or exam task with the given name.
    package func lab(of name: DrillName, in catalog: FaultCatalog) throws(LabError) -> Lab {
        let drill = try explaining { () throws(DrillError) in try Drill(name, in: catalog) }
        return try Lab(drill, in: language, profiles: profile)
    }

    /// Runs `body`, and converts its error to a `LabError` in the library's language.
    package func explaining<Result>(_ body: () throws(DrillError) -> Result) throws(LabError)
        -> Result
    {
        do { return try body() } catch { throw LabError(error.reason.text(in: language)) }
    }
}
