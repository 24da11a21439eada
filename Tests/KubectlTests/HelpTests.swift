import TestSupport
import Testing

@testable import Kubectl

@Suite("kubectl's help", .contained)
struct HelpTests {
    private struct Command {
        var path: String
        var spec: CommandSpec
    }

    private static func commands(_ spec: CommandSpec, _ parents: String = "") -> [Command] {
        let path = parents + spec.name
        return [Command(path: path, spec: spec)]
            + spec.subcommands.flatMap { commands($0, path + " ") }
    }
    private static let all = commands(CommandTree.root)

    private static func name(_ path: String) -> String { String(path.dropFirst("kubectl ".count)) }

    @Test("every flag has a help text, and every help text belongs to a flag")
    func flags() {
        var missing: Set<String> = []
        var used: Set<String> = []
        for (path, flag) in Self.all.flatMap({ one in one.spec.flags.map { (one.path, $0) } })
            + GlobalFlags.all.map({ ("kubectl ", $0) })
        {
            if let name = FlagTexts.name(of: flag.name, in: Self.name(path)) {
                used.insert(name)
            } else {
                missing.insert("\(path) --\(flag.name)")
            }
        }
        #expect(missing.sorted() == [])
        #expect(FlagTexts.names.filter { !used.contains($0) } == [])
    }

    @Test("every command has a usage line, and accepts the examples in its help")
    func examples() throws {
        var known: Set<String> = []
        for command in Self.all where command.spec.body != nil && command.path != "kubectl help" {

            let name = Self.name(command.path)
            known.insert(name)
            let texts = try #require(CommandTexts.entry(name), "no usage of \(name)")
            for line in texts.examples where !line.hasPrefix("#") {
                let start = try #require(line.firstRange(of: "kubectl "))
                let call = line[start.upperBound...].split(separator: " | ")[0]
                let resolution = CommandResolution(CommandTree.root, shellWords(String(call)))
                #expect(
                    resolution.path == command.path || line.hasPrefix("source")
                        || line.contains(" | "), "\(line)")
                let flags = resolution.command.flags + GlobalFlags.all
                #expect(throws: Never.self, "\(line)") {
                    try FlagParser(flags, command: name).parse(resolution.words)
                }
            }
        }
        #expect(CommandTexts.names.filter { !known.contains($0) } == [])
    }

    @Test("help has upstream's layout")
    func layout() throws {
        let resolution = CommandResolution(CommandTree.root, ["create", "quota"])
        let text = HelpText.of(resolution.command, path: resolution.path)
        #expect(
            text.hasPrefix(
                """
                Create a quota with the specified name.

                Aliases:
                quota, resourcequota

                Examples:
                  # At most one pod in the namespace
                  kubectl create quota small --hard=pods=1
                """))
        #expect(
            text.contains(
                """
                    --hard='':
                \tThe limits, separated by commas: pods=10,requests.cpu=4,limits.memory=8Gi.

                    -o, --output='':
                """))
        #expect(
            text.hasSuffix(
                """

                Usage:
                  kubectl create quota NAME --hard=LIMITS [options]

                Use "kubectl options" for a list of global command-line options (applies to all \
                commands).

                """))
    }
}
