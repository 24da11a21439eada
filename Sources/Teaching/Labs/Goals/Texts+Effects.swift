import Encoding
import Phrases

/// Descriptions of effects in plain language, such as `a request to the API server (verb: get or
/// list; resource: pods)`.
extension Texts {
    /// The maximum number of alternatives that are listed for one field.
    private static let mostAlternatives = 4
    /// The maximum number of characters that are quoted from a value in a learner's command.
    private static let longestValue = 100

    /// Describes the effect that a goal expects. `isExample` is true if the goal can also be
    /// reached in other ways.
    ///
    /// Conditions with `!=` rarely matter to a learner, so they are left out. The exception is
    /// `missing`, the condition that the learner's command did not meet.
    func effect(_ pattern: EffectPattern, missing: EffectPattern.Condition?, isExample: Bool)
        -> String
    {
        words(for: pattern.kind)
            + listed(pattern.conditions.filter { !$0.isNegated || $0 == missing })
            + (isExample ? Phrase(", or an equivalent", "，或等效的做法")[language] : "")
    }

    /// Describes an effect that the learner must not cause.
    func noEffect(_ pattern: EffectPattern) -> String {
        Phrase("no command that causes ", "没有命令引起")[language] + words(for: pattern.kind)
            + listed(pattern.conditions)
    }

    /// Describes how a command's effect differed from the expected effect.
    func nearMiss(_ nearMiss: EffectPattern.NearMiss) -> String {
        let whole = nearMiss.found.value.parts(between: "\n", omittingEmpty: true).joined(
            separator: ", ")
        let value = spelled(
            whole.count > Self.longestValue ? whole.prefix(Self.longestValue) + " ..." : whole)
        return Phrase("your attempt came close, but ", "你的尝试很接近，但")[language]
            + (nearMiss.found.isNegated
                ? Phrase("lacked ", "缺少 ")[language] + value
                    + inBrackets([words(for: nearMiss.found.field)])
                : Phrase("differed here", "这一项不符")[language]
                    + inBrackets([field(nearMiss.found.field, value)]))
    }

    /// Describes wildcard patterns in plain language. Patterns that differ only in the position of
    /// `*`, such as `web *` and `* web`, are merged.
    func wildcards(_ patterns: [String]) -> [String] {
        let texts = patterns.map(text(of:))
        return patterns.indices.filter { texts.firstIndex(of: texts[$0]) == $0 }.map { index in
            wildcard(
                texts.lastIndex(of: texts[index]) == index
                    ? patterns[index] : "*\(patterns[index])*")
        }
    }

    /// Returns the literal parts of `pattern`, joined by ` ... ` and without a final comma or
    /// semicolon. For example, `*web*db,*` gives `web ... db`.
    private func text(of pattern: String) -> String {
        let text = pattern.parts(between: "*", omittingEmpty: true).map(\.trimmed)
            .joined(separator: " ... ")
        return text.hasSuffix(",") || text.hasSuffix(";") ? String(text.dropLast()) : text
    }

    private func wildcard(_ pattern: String) -> String {
        let bare = text(of: pattern)
        guard pattern.contains("*"), !bare.isEmpty else { return pattern }
        let text = bare.contains(" ") ? Phrase("\"\(bare)\"", "“\(bare)”")[language] : bare
        return switch (pattern.hasPrefix("*"), pattern.hasSuffix("*")) {
        case (true, true): Phrase("contains \(text)", "包含 \(text)")[language]
        case (true, false): Phrase("ends with \(text)", "以 \(text) 结尾")[language]
        case (false, true): Phrase("begins with \(text)", "以 \(text) 开头")[language]
        case (false, false): text
        }
    }

    /// Names each field once, with all its conditions.
    private func listed(_ conditions: [EffectPattern.Condition]) -> String {
        let fields = conditions.map(\.field)
        return inBrackets(
            fields.enumerated().filter { fields.firstIndex(of: $1) == $0 }.map { _, name in
                let values = conditions.filter { $0.field == name }.map(alternatives)
                return field(name, values.joined(separator: Phrase(", and ", "，并且")[language]))
            })
    }

    private func inBrackets(_ fields: [String]) -> String {
        fields.isEmpty
            ? ""
            : Phrase(
                " (\(fields.joined(separator: "; ")))", "（\(fields.joined(separator: "；"))）"
            )[language]
    }

    private func field(_ field: EffectPattern.Field, _ value: String) -> String {
        words(for: field) + Phrase(": ", "：")[language] + value
    }

    private func alternatives(of condition: EffectPattern.Condition) -> String {
        // For a reference to a whole list, show the first item as an example. Otherwise the `*` in
        // `[*]` would be described as a wildcard.
        let value = condition.value.replacing("[*]", with: "[0]")
            // Remove `:*` from an address, where it means any port.
            .replacing(":*", with: [.server, .endpoint, .to].contains(condition.field) ? "" : ":*")
        // True if the condition only lists fields or words that must be absent.
        let namesAbsent =
            condition.isNegated
            && (condition.field.hasPaths
                || value.parts(between: "|").allSatisfy {
                    $0.count > 2 && $0.hasPrefix("*") && $0.hasSuffix("*")
                })
        var all = value.parts(between: "|", omittingEmpty: true).map(namesAbsent ? path : wildcard)
        if value.parts(between: "|").contains("") { all.append(Phrase("empty", "空")[language]) }
        // Alternatives with wildcards are usually different spellings of one thing, so show only
        // the first. Excluded values are always shown in full.
        let isPattern = value.contains("*")
        if all.count > (isPattern ? 1 : Self.mostAlternatives), !condition.isNegated {
            all =
                all.prefix(isPattern ? 1 : Self.mostAlternatives - 1) + [
                    Phrase("similar", "类似的值")[language]
                ]
        }
        let last = all.popLast() ?? ""
        let list =
            all.isEmpty
            ? last
            : all.joined(separator: Phrase(", ", "、")[language]) + Phrase(" or ", " 或 ")[language]
                + last
        if namesAbsent { return Phrase("no ", "没有 ")[language] + list }
        return condition.isNegated
            ? Phrase(isPattern ? "any, unless it " : "not ", isPattern ? "任意，除非它" : "不是 ")[language]
                + list
            : list
    }

    /// Returns the path in a `PATH=VALUE` pattern, such as `data.price` for `data.price=*`.
    private func path(_ pattern: String) -> String {
        String(pattern.dropLast(pattern.hasSuffix("=*") ? 2 : 0)).parts(
            between: "*", omittingEmpty: true
        )
        .joined(separator: " ... ")
    }

    private func words(for kind: EffectPattern.Kind) -> String {
        switch kind {
        case .request: Phrase("a request to the API server", "对 API 服务器的请求")[language]
        case .http: Phrase("a request to a web server", "对 Web 服务器的请求")[language]
        case .etcd: Phrase("a call to etcd", "对 etcd 的调用")[language]
        case .connect: Phrase("a connection", "网络连接")[language]
        case .lookup: Phrase("a DNS lookup", "DNS 查询")[language]
        case .run: Phrase("a run of a program", "程序的运行")[language]
        case .read: Phrase("a look at a file or directory", "对文件或目录的读取")[language]
        case .change: Phrase("a change of an object", "对对象的修改")[language]
        case .write: Phrase("a write to a file", "对文件的写入")[language]
        case .variable: Phrase("a look at an environment variable", "对环境变量的读取")[language]
        }
    }

    private func words(for field: EffectPattern.Field) -> String {
        switch field {
        case .from: Phrase("machine or pod", "机器或 Pod")[language]
        case .pod: Phrase("inside the pod", "所在的 Pod")[language]
        case .container: Phrase("inside the container", "所在的容器")[language]
        case .program: Phrase("program", "程序")[language]
        case .command: Phrase("subcommand", "子命令")[language]
        case .query: Phrase("parameters", "查询参数")[language]
        case .running: Phrase("still running", "仍在运行")[language]
        case .kind: Phrase("kind", "类型")[language]
        case .sets: Phrase("new value", "新的值")[language]
        case .sends: Phrase("field in the request", "请求中的字段")[language]
        case .raft: Phrase("etcd's members at that time", "当时的 etcd 成员")[language]
        case .object: Phrase("object in the response", "响应中的对象")[language]
        case .scheme: Phrase("protocol", "协议")[language]
        case .host: Phrase("host name", "主机名")[language]
        case .header: Phrase("header", "请求头")[language]
        case .server: Phrase("server on its way", "途经的服务器")[language]
        case .output: Phrase("a line of its output", "其输出的某一行")[language]
        case .filtered: Phrase("a line of its output after the filter", "其输出经过过滤后的某一行")[language]
        case .user: Phrase("user", "用户")[language]
        case .method: Phrase("method", "方法")[language]
        case .path: Phrase("path", "路径")[language]
        case .verb: Phrase("verb", "动作")[language]
        case .resource: Phrase("resource", "资源")[language]
        case .namespace: Phrase("namespace", "命名空间")[language]
        case .name: Phrase("name", "名称")[language]
        case .status: Phrase("status", "状态码")[language]
        case .via: Phrase("host of kubectl proxy", "kubectl proxy 所在的主机")[language]
        case .verified: Phrase("certificate verified", "已验证证书")[language]
        case .key: Phrase("key", "键")[language]
        case .value: Phrase("value", "值")[language]
        case .endpoint: Phrase("endpoint", "端点")[language]
        case .outcome: Phrase("outcome", "结果")[language]
        case .to: Phrase("address", "地址")[language]
        case .arguments: Phrase("arguments", "参数")[language]
        case .body: Phrase("body", "请求体")[language]
        case .refusedBy: Phrase("refused by", "拒绝它的阶段")[language]
        case .dryRun: Phrase("dry run", "试运行")[language]
        }
    }
}
