import API
import Encoding
import Simulation
package import Userland

/// `helm`: finds the command and reports its error.
package struct HelmProgram: Applet {
    package static let usage = """
        COMMAND [-n NAMESPACE]
          install | upgrade [--install] | template   NAME CHART [-f FILE] [--set KEY=VALUE]
              [--version V] [--create-namespace] [--wait] [--atomic] [--dry-run] [--debug] [--reuse-values]
          list [-A] | status NAME | history NAME | get all|values|manifest|notes|hooks NAME
          rollback NAME [REVISION] | test NAME | uninstall NAME
          repo add NAME URL | repo list|update|remove | search repo [WORD] [--versions]
          create NAME | lint | package | pull [--untar] | show chart|values|crds | dependency update|list
        """

    static let version = "v4.2.0+kubarium"
    private static let rendering =
        "f,values= set= set-string= set-file= set-json= set-literal= skip-schema-validation "
    private static let finding = "version= repo= "
    private static let deploying = "wait=? timeout= no-hooks "
    private static let installing =
        rendering + finding + deploying
        + "wait-for-jobs take-ownership create-namespace dry-run=? atomic rollback-on-failure force-conflicts skip-crds hide-notes description= o,output= "

    private static let syntax = [
        "install": installing + "g,generate-name",
        "upgrade": installing
            + "i,install reuse-values reset-values reset-then-reuse-values history-max= cleanup-on-fail",
        "template": rendering + finding + deploying
            + "s,show-only= kube-version= a,api-versions= is-upgrade output-dir= include-crds skip-tests dry-run=?",
        "lint": rendering + "strict quiet kube-version=",
        "rollback": deploying + "force-conflicts history-max= wait-for-jobs cleanup-on-fail",
        "uninstall": deploying + "keep-history ignore-not-found dry-run", "test": "timeout=",
        "list":
            "A,all-namespaces a,all q,short pending failed deployed uninstalled superseded f,filter= no-headers o,output=",
        "status": "revision= o,output=", "history": "max= o,output=",
        "get": "a,all revision= o,output=", "repo": "force-update o,output=",
        "search": "l,versions o,output=", "create": "", "package": "d,destination=",
        "pull": finding + "untar d,destination=", "show": finding,
        "dependency": "", "version": "short",
    ]
    private static let refused = ["completion", "env", "plugin", "push", "registry", "verify"]
    private static let aliases = [
        "ls": "list", "delete": "uninstall", "del": "uninstall", "inspect": "show", "fetch": "pull",
        "dep": "dependency", "hist": "history",
    ]

    /// Creates the program.
    package init() {}

    package func main(_ call: Call) async throws -> Int32 {
        let common = " n,namespace= kubeconfig= kube-context= debug h,help"
        let rest = try Options(call.arguments, table: common, stopsAtOperand: true).operands
        guard let word = rest.first, word != "help", !rest.contains("--help"), !rest.contains("-h")
        else { return try await call.succeed("Usage: helm " + help) }
        let name = Self.aliases[word] ?? word
        guard !Self.refused.contains(name) else {
            throw AppletFailure.unsupported("the command \(name)")
        }
        guard let own = Self.syntax[name] else {
            return try await call.fail(
                "Error: unknown command \(GoText.quoted(name)) for \"helm\"\nRun 'helm --help' for usage."
            )
        }
        TypedWork.noteSubcommand([name])
        let command = HelmCommand(
            call: call,
            options: try Options(
                call.arguments.dropLast(rest.count) + rest.dropFirst(), table: own + common))
        _ = try command.options.choice("output", ["table": 0, "json": 0, "yaml": 0])
        if let text = command.options["timeout"], GoDuration.parse(text) == nil {
            let time = GoText.quoted(text)
            let problem = text.last?.isNumber == true ? "missing unit in" : "invalid"
            return try await call.fail(
                "Error: invalid argument \(time) for \"--timeout\" flag: time: \(problem) duration \(time)"
            )
        }
        do {
            if try await !command.onCharts(name) { try await command.onReleases(name) }
            return 0
        } catch let error
            where !(error is AppletFailure || error is CancellationError || error is WriteError)
        {
            return try await call.fail(
                "Error: "
                    + (["install": "INSTALLATION FAILED: ", "upgrade": "UPGRADE FAILED: "][name]
                        ?? "") + TerminalText.escaped(HelmCommand.text(of: error)))
        }
    }
}

/// One command line of `helm`.
struct HelmCommand {
    let call: Call
    let options: Options

    var repositories: Repositories { Repositories(call: call) }
    var isTable: Bool { [nil, "table"].contains(options["output"]) }

    enum DryRun { case client, server }

    var dryRun: DryRun? {
        get throws {
            try options.choice(
                "dry-run",
                [
                    "": .client, "true": .client, "client": .client, "server": .server, "none": nil,
                    "false": nil,
                ] as [String: DryRun?]) ?? nil
        }
    }

    func chart(_ name: String) async throws -> Chart {
        try await repositories.chart(name, version: options["version"], in: options["repo"])
    }

    /// Prints a table, or with `-o` a list of objects. The columns in `numbers` are not quoted.
    func print(_ titles: [String], _ rows: [[String]], numbers: [String] = []) async throws {
        guard isTable else {
            return try await print(
                .array(
                    rows.map {
                        .object(
                            Object(
                                zip(titles, $0).map {
                                    let number = numbers.contains($0) ? Int($1) : nil
                                    return (
                                        $0.lowercased().replacing(" ", with: "_"),
                                        number.map { .int(.init($0)) } ?? .string($1)
                                    )
                                }))
                    }))
        }
        let widths = titles.indices.map { column in
            ([titles] + rows).map { $0[column].count }.max() ?? 0
        }
        try await call.print(
            ((options.has("no-headers") ? [] : [titles]) + rows).map {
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
