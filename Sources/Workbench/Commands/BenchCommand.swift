package import ArgumentParser

/// `kubarium bench`: how fast it is.
package struct BenchCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "bench", abstract: "Run the benchmarks and print a table.")

    @Argument(help: "Only rows whose name contains this.")
    package var part = ""
    @OptionGroup package var language: LanguageOptions

    package init() {}

    package func run() throws { try ServerProgram.require().bench(self) }
}
