import API
import Encoding
import Simulation
package import Userland

/// `helm`: finds the command and reports its error.
package struct HelmProgram: Applet {
    package static let usage = """
        COMMAND [-n NAMESPACE]
          install | upgrade [--install] | template   NAME CHART [-f FILE] [--set KEY=VALUE]
              [--version V] [--create-namespace] [--wait] [--atomic] [--dry-run] [--reuse-values]
          list [-A] | status NAME | history NAME | get all|values|manifest|notes|hooks NAME
          rollback NAME [REVISION] | test NAME | uninstall NAME
          repo add NAME URL | repo list|update|remove | search repo [WORD] [--versions]
          create NAME | lint | package | pull [--untar] | show chart|values | dependency update
        """

    private static let rendering = "f,values= set= set-string= set-file= set-json= version= repo= "
    private static let deploying = "wait timeout= no-hooks "
    private static let installing =
        rendering + deploying
        + "create-namespace dry-run atomic rollback-on-failure force-conflicts "

    /// The options of each command.
    private static let syntax = [
        "install": installing + "g,generate-name",
        "upgrade": installing + "i,install reuse-values reset-values",
        "template": rendering + "s,show-only=", "lint": rendering + "strict",
        "rollback": deploying, "uninstall": deploying + "keep-history", "test": deploying,
        "list": "A,all-namespaces a,all q,short pending failed deployed o,output=",
        "status": "revision=", "history": "o,output=",
        "get": "a,all revision= o,output=", "repo": "force-update o,output=",
        "search": "l,versions o,output=", "create": "", "package": "d,destination=",
        "pull": "version= repo= untar d,destination=", "show": "version= repo=", "dependency": "",
        "version": "short",
    ]
    private static let aliases = [
        "ls": "list", "delete": "uninstall", "del": "uninstall", "inspect": "show", "fetch": "pull",
        "dep": "dependency", "hist": "history",
    ]

    /// The program.
    package init() {}

    package func main(_ call: Call) async throws -> Int32 {
        let common = " n,namespace= kubeconfig= kube-context= debug h,help"
        let rest = try LongOptions(call.arguments, common, stopsAtOperand: true).operands
        guard let word = rest.first, word != "help", !rest.contains("--help"), !rest.contains("-h")
        else { return try await call.succeed("Usage: helm " + help) }
        let name = Self.aliases[word] ?? word
        guard let own = Self.syntax[name] else {
            throw AppletFailure.unsupported("the command \(name)")
        }
        let command = HelmCommand(
            call: call,
            options: try LongOptions(
                call.arguments.dropLast(rest.count) + rest.dropFirst(), own + common))
        do {
            if try await !command.onCharts(name) { try await command.onReleases(name) }
            return 0
        } catch let error
            where !(error is AppletFailure || error is CancellationError || error is WriteError)
        {
            return try await call.fail(
                "Error: "
                    + (["install": "INSTALLATION FAILED: ", "upgrade": "UPGRADE FAILED: "][name]
                        ?? "") + TerminalText.escaped("\(error)"))
        }
    }
}

/// One command line of `helm`.
struct HelmCommand {
    let call: Call
    let options: LongOptions

    var repositories: Repositories { Repositories(call: call) }

    func chart(_ name: String) async throws -> Chart {
        try await repositories.chart(name, version: options["version"], in: options["repo"])
    }

    /// Prints a table, or with `-o` a list of objects.
    func print(_ titles: [String], _ rows: [[String]]) async throws {
        guard [nil, "table"].contains(options["output"]) else {
            return try await print(
                .array(
                    rows.map {
                        .object(
                            Object(
                                zip(titles, $0).map {
                                    ($0.lowercased().replacing(" ", with: "_"), .string($1))
                                }))
                    }))
        }
        let widths = titles.indices.map { column in
            ([titles] + rows).map { $0[column].count }.max() ?? 0
        }
        try await call.print(
            ([titles] + rows).map {
                TerminalText.escaped(
                    zip($0, widths).map { $0.leftAligned($1) }.joined(separator: "\t"))
            })
    }

    func print(_ value: Value) async throws {
        try await call.write(
            (options["output"] == "json" ? JSONWriter.text(value) + "\n" : YAMLWriter.write(value))
                .utf8)
    }
}
