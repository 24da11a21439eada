import Phrases

/// All faults with the applications that they break, all building tasks, and the exams' curricula.
package struct FaultCatalog: Sendable {
    /// The files of `labs/drills`. Only `shop`, which defines the default application, is required.
    package struct Files {
        let shop: DrillFile
        package var applications: [DrillFile] = []
        package var parts: [DrillFile] = []
        package var faults: [DrillFile] = []
        package var tasks: [DrillFile] = []
        package var protections: DrillFile?
        package var toolbox: DrillFile?
        package var curricula: DrillFile?
        package var phrases: DrillFile?

        package init(shop: DrillFile) { self.shop = shop }
    }

    let applications: [String: DrillFile]
    /// The optional additions to an application, such as an Ingress, by name.
    let parts: [String: DrillFile]
    let toolbox: DrillFile?
    let phrases: DrillFile?
    private let protections: DrillFile?
    /// The faults, sorted by topic and then by name.
    package private(set) var faults: [Fault] = []
    /// The building tasks, sorted by topic and then by name.
    package private(set) var tasks: [BuildingTask] = []
    package private(set) var competencies: [Competency] = []
    package private(set) var curricula: [Curriculum] = []
    /// The errors of the files that were skipped. An invalid file does not affect the others.
    package private(set) var problems: [DrillError]

    /// Builds the catalog from `files`. `problems` has the errors of the files that could not be
    /// read.
    package init(_ files: Files, problems: [DrillError]) {
        func byName(_ files: [DrillFile]) -> [String: DrillFile] {
            Dictionary(files.map { ($0.place.name, $0) }) { first, _ in first }
        }
        applications = byName(files.applications).merging([DrillApplication.usual: files.shop]) {
            $1
        }
        parts = byName(files.parts)
        toolbox = files.toolbox
        protections = files.protections
        self.problems = problems
        phrases = files.phrases
        do {
            if let file = files.curricula { (competencies, curricula) = try Curriculum.read(file) }
        } catch { self.problems.append(error) }
        var paths: [String: String] = [:]
        func claim(_ entry: CatalogEntry, for file: DrillFile) throws(DrillError) {
            if let other = paths[entry.key] {
                throw file.error(1, "\(other) has the same name; rename the file that is newer")
            }
            paths[entry.key] = file.path
        }
        for file in files.faults {
            do throws(DrillError) {
                let fault = try Fault(file)
                guard applications[fault.application] != nil else {
                    let names = applications.keys.sorted().joined(separator: ", ")
                    throw file.error(
                        1, "there is no application \(fault.application); there are: \(names)")
                }
                try claim(fault.entry, for: file)
                faults.append(fault)
            } catch { self.problems.append(error) }
        }
        for file in files.tasks {
            do throws(DrillError) {
                let task = try BuildingTask(file)
                let known = competencies.map(\.name)
                if let other = task.competencies.first(where: { !known.contains($0) }) {
                    throw file.error(1, "curricula.txt has no competency \(other)")
                }
                try claim(task.entry, for: file)
                tasks.append(task)
            } catch { self.problems.append(error) }
        }
        faults.sort { ($0.topic, $0.name) < ($1.topic, $1.name) }
        tasks.sort { ($0.entry.topic, $0.entry.name) < ($1.entry.topic, $1.entry.name) }
    }

    /// The topics of all faults, sorted.
    package var topics: [String] { Set(faults.map(\.topic)).sorted() }

    /// Returns the faults that `name` encodes; nil if the catalog lacks one of them.
    package func faults(of name: DrillName) -> [Fault]? {
        let found = name.codes.compactMap { code in
            faults.first { DrillName.code(of: $0.name, seed: name.seed) == code }
        }
        return found.count == name.codes.count ? found : nil
    }

    /// Returns the building task that `name` encodes; nil if `name` matches no building task.
    func task(of name: DrillName) -> BuildingTask? {
        guard name.level == 1 else { return nil }
        return tasks.first { [DrillName.code(of: $0.entry.key, seed: name.seed)] == name.codes }
    }

    /// Returns the task or the faults that the drill `name` encodes; empty if the catalog lacks one
    /// of them.
    package func entries(of name: DrillName) -> [CatalogEntry] {
        task(of: name).map { [$0.entry] } ?? faults(of: name)?.map(\.entry) ?? []
    }

    /// Returns the fault of `entry`; nil if `entry` is a building task.
    func fault(of entry: CatalogEntry) -> Fault? { faults.first { $0.name == entry.key } }

    /// The tasks and the faults that practise `competency`.
    package func entries(for competency: Competency) -> [CatalogEntry] {
        tasks.filter { $0.competencies.contains(competency.name) }.map(\.entry)
            + faults.filter { competency.faultTopics.contains($0.topic) }.map(\.entry)
    }

    /// Returns the exam curriculum with the given name, such as `cka`.
    ///
    /// - Throws: If no curriculum has this name. The message lists the valid names.
    package func curriculum(_ name: String) throws(DrillError) -> Curriculum {
        if let found = curricula.first(where: { $0.name == name.lowercased() }) { return found }
        let names = curricula.map(\.name).joined(separator: ", ")
        throw DrillError(
            Phrase("there is no exam \(name); there are: \(names)", "没有名为 \(name) 的考试；可选：\(names)"))
    }

    /// Returns the scripts and conditions that check whether the learner has left the cluster's
    /// security settings intact. The result is empty if there is no `protections.txt`.
    func protections(with variables: Variables) throws(DrillError) -> [Part] {
        guard let file = try protections?.filled(with: variables) else { return [] }
        try file.allow(["function", "prepare", "stays", "keep", "missing", "lazy"])
        return [try Part(file)]
    }
}
