import Machine
import Simulation

/// `find`: walks a directory tree and evaluates an expression for each file.
struct FindProgram: Applet {
    static let usage = "[PATH]... [OPTIONS] [ACTIONS]"

    func main(_ call: Call) async throws -> Int32 {
        let roots = call.arguments.prefix { !$0.hasPrefix("-") && $0 != "!" && $0 != "(" }
        var parser = FindParser(call, call.arguments.dropFirst(roots.count))
        var walk = Walk(call: call, expression: try parser.parse(), rules: parser)
        var status = try await call.forEach(roots.isEmpty ? ["."] : roots) { root in
            _ = try call.attempt(call.says(gnu: "'\(root)'", busyBox: root)) {
                () throws(FileError) in try call.files.linkStat(call.process.resolve(root))
            }
            walk.root = root
            try await walk.visit(root, depth: 0)
        }
        for (_, words) in walk.batches.sorted(by: { $0.key < $1.key })
        where try await !walk.run(words) { status = 1 }
        return status
    }

    private struct Walk {
        let call: Call
        let expression: FindExpression
        let rules: FindParser
        var root = ""
        var batches: [Int: [String]] = [:]
        var isPruned = false
        var hasQuit = false

        mutating func visit(_ path: String, depth: Int) async throws {
            let absolute = call.process.resolve(path)
            guard !hasQuit, let status = try? call.files.linkStat(absolute) else { return }
            let counts = depth >= rules.minDepth
            isPruned =
                depth > 0 && rules.staysOnDisk && call.files.mounts.contains { $0.path == absolute }
            if counts, !rules.visitsChildrenFirst { _ = try await holds(expression, path, status) }
            if status.kind == .directory, depth < rules.maxDepth, !isPruned {
                for name in (try? call.files.list(absolute)) ?? [] {
                    try await visit(Path.join(path, name), depth: depth + 1)
                }
            }
            if counts, rules.visitsChildrenFirst { _ = try await holds(expression, path, status) }
        }

        func run(_ words: [String]) async throws -> Bool {
            try await call.runProgram(words) { AppletFailure("\(words[0]): \($0.text)") } == 0
        }

        private mutating func holds(
            _ expression: FindExpression, _ path: String, _ status: FileStatus
        ) async throws -> Bool {
            switch expression {
            case _ where hasQuit: return false
            case .test(let test): return test(path, status)
            case .not(let inner): return try await !holds(inner, path, status)
            case .both(let left, let right):
                return try await holds(left, path, status) ? holds(right, path, status) : false
            case .either(let left, let right):
                return try await holds(left, path, status) ? true : holds(right, path, status)
            case .action(.prune): isPruned = true
            case .action(.quit): hasQuit = true
            case .action(.print(let format)): try await call.write(text(format, path, status).utf8)
            case .action(.exec(let command, let batch?)):
                batches[batch, default: command].append(path)
            case .action(.exec(let command, nil)):
                return try await run(command.map { $0.replacing("{}", with: path) })
            case .action(.delete):
                try call.attempt(path) { () throws(FileError) in
                    try call.process.checkWriteDirectory(of: path)
                    if path != "." { try call.files.remove(call.process.resolve(path)) }
                }
            }
            return true
        }

        private func text(_ format: String, _ path: String, _ status: FileStatus) throws -> String {
            if format == "%p\n" { return path + "\n" }
            let fields: [Substring: String] = [
                "p": path, "f": Path.name(path), "h": Path.parent(path),
                "P": String(path.dropFirst(root.count).trimmingPrefix("/")),
                "s": String(status.size),
                "m": String(status.mode, radix: 8), "M": FileMode.shown(status),
                "y": String(status.typeLetter), "u": call.process.userName(status.user),
                "g": call.process.groupName(status.group), "%": "%",
            ]
            return try format.replacing(/%(.)/) { found in
                guard let field = fields[found.1] else {
                    throw AppletFailure.unsupported("%\(found.1) in -printf")
                }
                return field
            }
        }
    }
}
