/// Finds the reasons that `grade --fill` of release 6 has written into a teacher's table.
///
/// That release appended them to the teacher's words without brackets:
/// ```
/// Two days late.; step 2 "Coffee" (-6): not reached: The price is 12. There is no configmap `coffee`. See me.
///               └─────────────────────────────────────── a reason ─────────────────────────────────────────┘
/// ```
/// A reason is therefore recognized by its wording, in English or Chinese. Text that the teacher
/// may have written is not changed.
package enum EarlierFeedback {
    /// Matches one character, code span or HTML entity within a sentence. A sentence ends at a semicolon or
    /// at the end of a paragraph. Moodle's download turns the end of a paragraph into three spaces.
    private static let unit = #"(?>`[^`\n]*`|&#?\w+;|(?!   |</p>|<br)[^;\n\r])"#
    private static let end = #"(?:[.!?](?=[\s;<]|$)|[。！？]|(?=;|   |</p>|<br|[\n\r]|$))"#
    private static let sentence = "\(unit)+?\(end)"

    private static let title = #"(?: (?:"|&quot;)(?:(?! \(-\d).)*?(?:"|&quot;)|“[^\n]*?”)"#
    private static let step = #"(?:step \d+|第 \d+ 步)"#
    private static let steps = #"(?:steps \d+ to \d+|第 \d+ 至 \d+ 步)"#
    private static let lostPoints = #"(?: \(-\d+\): |（-\d+ 分）：)"#
    /// Matches the lab's name, which precedes a reason if several labs or an exam's tasks were graded.
    private static let lab = #"(?:[\w.]+-[\w.-]+: )?"#

    /// The possible beginnings of the sentence that follows a goal's name and describes the cluster.
    private static let findings = [
        #" There is no [\w ]+ `"#, " At one point, the ",
        #" The [\w ]+ `[^`]+` (?:has|runs|still)"#,
        " The (?:leader is|members are|API server (?:saw|did)|name that you looked)",
        " Your (?:request|command|program|attempt|change) (?:was|did|used|went|has ended|had|timed|failed)",
        " You (?:ran that|broke it with)", " That was only a dry",
        " The program that did that", " `[^`]+` took that back", "这样做的程序",
        #"(?:没有 |命名空间 |是 )?[A-Za-z]* ?`"#, "当前的(?:领导者|成员)", "API 服务器",
        "你的(?:请求|命令|程序|尝试|修改)", "你是在 ", "你查询的", "那只是一次",
    ].joined(separator: "|")
    /// Matches an "At the moment: ..." sentence, which can contain semicolons.
    private static let moment = #"(?: At the moment: |目前：).*?(?:[.!?](?=[\s;<]|$)|[。！？])"#

    private static let knownReasons = [
        #"(?:not done|used the solution|only a receipt says that it was done)\.?"#,
        "(?:未完成|使用了解答|只有凭据表明它已完成)[。]?",
        "`.*?` shows another line when it is typed again; expected: .*?; found: \(unit)*",
        "重新执行 `.*?` 得到的输出不同；应为：.*?；实际：\(unit)*",
        "(?:not reached: |尚未达成：)\(sentence)(?:\(moment)|(?=\(findings))\(sentence))?",
    ].joined(separator: "|")

    /// Matches the feedback on a whole file.
    private static let wholeFile = [
        "(?:this is no proof|a copied text cannot be judged for a drill, a moment or a scenario); "
            + "hand in the file that `[^`]*` writes",
        "(?:这不是证明文件|演练、时刻和场景无法按复制的文本评判)；请提交 `[^`]*` 生成的文件",
        "the proof was changed after it was written", "证明文件被改动过",
        #"the lab's cluster has \d+ nodes"#, #"该实验的集群有 \d+ 个节点"#,
        "(?:Not marked yet: |尚未评分：|this is a proof of the lab |这是实验 |this lab needs a cluster with "
            + "|the replay differs from the proof here: |重放结果从此处起与证明不符：)\(sentence)",
    ].joined(separator: "|")

    /// Matches one reason, with the separators around it. A teacher may also write "step 4 (-2):
    /// late", so a step without a title matches only if a known reason follows.
    private static let pattern =
        "(?:; )?(\(lab)(?:(?:\(step)\(title)?|\(steps))\(lostPoints)(?:\(knownReasons))"
        + "|\(step)\(title)\(lostPoints)\(sentence)|\(wholeFile)))(?:; )?"

    /// Divides `text` into the teacher's words and the reasons.
    package static func parts(of text: String) -> [(text: String, isReason: Bool)] {
        guard !text.isEmpty, let regex = try? Regex(pattern, as: (Substring, Substring).self) else {
            return [(text, isReason: false)]
        }
        var parts: [(text: String, isReason: Bool)] = []
        var start = text.startIndex
        for match in text.matches(of: regex) {
            parts.append(
                (String(text[start..<match.range.lowerBound]), isReason: false))
            parts.append((String(match.1), isReason: true))
            start = match.range.upperBound
        }
        return parts + [(String(text[start...]), isReason: false)]
    }
}
