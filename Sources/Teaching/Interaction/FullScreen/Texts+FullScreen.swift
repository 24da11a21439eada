import Labs
import Phrases

/// The messages of Kubarium's editors and of the pager.
extension Texts {
    func notInstalled(_ program: String) -> String {
        Phrase(
            "Ctrl-O saves, Ctrl-X leaves (a small editor; \(program) is not installed)",
            "本机没有安装 \(program)；这是一个小编辑器：Ctrl-O 保存，Ctrl-X 离开")[language]
    }

    func noScreen(_ program: String) -> String {
        Phrase(
            "\(program) needs a screen, and this terminal has none to draw on; "
                + "write the file with: cat > FILE <<'EOF'",
            "\(program) 需要能绘制的屏幕，这里没有；请这样写文件：cat > 文件 <<'EOF'")[language]
    }

    /// The two lines at the bottom of the editor that list its keys.
    var editorKeys: [String] {
        [
            Phrase(
                "^O Save      ^W Find      ^K Cut line  ^\\ Replace",
                "^O 保存      ^W 查找      ^K 剪切一行  ^\\ 替换"),
            Phrase(
                "^X Leave     ^C Position  ^U Paste     Alt-U Undo",
                "^X 离开      ^C 位置      ^U 粘贴      Alt-U 撤销"),
        ].map { $0[language] }
    }

    var editorHelp: String {
        Phrase(
            "Type to write; Ctrl-O saves, Ctrl-X leaves", "直接输入文字；Ctrl-O 保存，Ctrl-X 离开")[language]
    }

    var askSave: String {
        Phrase("File name to write (Enter: save, ^C: back): ", "要写入的文件名（回车：保存，^C：返回）：")[language]
    }

    var cannotWrite: String { Phrase("This file cannot be written", "无法写入这个文件")[language] }

    var askLeave: String {
        Phrase(
            "Save the changes before leaving? Y: yes, N: no, ^C: stay",
            "离开前保存修改吗？Y：保存，N：不保存，^C：留下")[language]
    }

    /// Returns the search prompt, which shows the previous pattern `last`. As in nano, Enter alone reuses that pattern.
    func askFind(last: String) -> String {
        let offer = last.isEmpty ? "" : " [\(last)]"
        return Phrase("Find\(offer): ", "查找\(offer)：")[language]
    }

    var askReplacement: String { Phrase("Replace with: ", "替换为：")[language] }

    var askReplace: String {
        Phrase(
            "Replace this one? Y: yes, N: no, A: all, ^C: stop", "替换这一处吗？Y：是，N：否，A：全部，^C：停止"
        )[language]
    }

    var viHelp: String {
        Phrase(
            "i: write   Esc: stop writing   :wq saves and leaves", "i：输入   Esc：结束输入   :wq 保存并离开"
        )[language]
    }

    func savedLines(_ count: Int) -> String {
        Phrase("Saved \(count) line\(count == 1 ? "" : "s")", "已保存 \(count) 行")[language]
    }

    func position(_ line: Int, of count: Int) -> String {
        Phrase("line \(line) of \(count)", "第 \(line) 行，共 \(count) 行")[language]
    }

    var pagerKeys: String {
        Phrase(
            "space: next page   b: back   /: search   q: leave",
            "空格：下一页   b：上一页   /：查找   q：离开")[language]
    }

    func notFound(_ pattern: String) -> String {
        Phrase("\(pattern) is not found", "找不到 \(pattern)")[language]
    }
}
