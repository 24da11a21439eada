/// What all drills start from: `labs/drills/application.txt`.
struct Application: Sendable {
    let part: Part
    let namespace: String
    /// Shell functions for the scripts that prepare and plant.
    let functions: [String]
    /// Waits until all parts work.
    let startUp: [String]
    /// Scripts that each add something that looks wrong and does no harm.
    let oddities: [String]
    /// The command that replaces its pods, which must cure no fault.
    let restart: String

    init(_ file: DrillFile) throws(DrillError) {
        try file.allow(
            Part.keys + [
                "function", "start", "restart", "oddity", "sometimes", "namespace", "symptom",
                "proof",
            ])
        (part, namespace) = (try Part(file), try file.one("namespace").value)
        (functions, startUp) = (file.all("function").map(\.value), file.all("start").map(\.value))
        oddities = file.all("oddity").map(\.value)
        restart = try file.one("restart").value
    }
}
