package import Foundation

/// The `kubarium` that was built with the tests.
///
/// `make test ONLY=...` builds it only for tests that name this type.
package enum BuiltProgram {
    /// The checkout.
    package static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().path

    /// The program is in the same folder as the test executable.
    package static let url = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
        .deletingLastPathComponent().appendingPathComponent("kubarium")

    /// Runs it on the checkout's labs; returns its standard output and error as one text.
    package static func run(
        _ arguments: [String], environment: [String: String] = [:]
    ) throws -> (output: String, code: Int32) {
        let process = Process()
        let pipe = Pipe()
        process.executableURL = url
        process.arguments = arguments
        process.environment = ["KUBARIUM_HOME": root, "LANG": "C"].merging(environment) { $1 }
        process.standardOutput = pipe
        process.standardError = pipe
        try process.run()
        let output = pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return (String(decoding: output, as: UTF8.self), process.terminationStatus)
    }
}
