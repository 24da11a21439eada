package import Phrases

/// Why Kubarium cannot use the answer of a learner's program.
package struct ProgramProblem: Error, Hashable, Sendable {
    /// Describes the problem and its remedy.
    package var sentence: Phrase
    /// The last lines of the program's own error output.
    package var errorLines: [String] = []

    init(_ sentence: Phrase) { self.sentence = sentence }

    /// The problem of a run of the program `name`; nil if the run has ended with the exit code 0.
    package init?(_ answer: ProgramAnswer, of name: String) {
        if let failure = answer.failure {
            sentence = failure.sentence(about: name)
        } else if answer.exitCode != 0 {
            sentence = Phrase(
                "\(name) has failed with the exit code \(answer.exitCode).",
                "\(name) 运行失败，退出码为 \(answer.exitCode)。")
        } else {
            return nil
        }
        errorLines = answer.errorLines
    }

    /// The sentence, and below it the error output.
    package var text: Phrase {
        Phrase(sentence.text(in: .english), sentence.text(in: .chinese))
            + Phrase(errorLines.map { "\n  " + $0 }.joined())
    }
}

extension ProgramAnswer.Failure {
    /// Describes this failure of the program `name`, and its remedy.
    fileprivate func sentence(about name: String) -> Phrase {
        switch self {
        case .tookTooLong:
            Phrase(
                "\(name) has not ended within \(ProgramAnswer.timeLimit) seconds. It must print one answer and end, or with \"staysAlive\" flush one line for each line that it reads. Kubarium runs it again in the next `check`, after you edit it, or if you type: controller NAME \(name)",
                "\(name) 没有在 \(ProgramAnswer.timeLimit) 秒内结束。它应当打印一份回答后退出；如果使用 \"staysAlive\"，则要为读到的每一行立即输出一行。在你输入 `check`、修改它或输入下面的命令之后，Kubarium 才会再次运行它：controller NAME \(name)"
            )
        case .interrupted:
            Phrase(
                "Ctrl-C has ended \(name). Kubarium runs it again in the next `check`, after you edit it, or if you type: controller NAME \(name)",
                "Ctrl-C 已中止 \(name)。在你输入 `check`、修改它或输入下面的命令之后，Kubarium 才会再次运行它：controller NAME \(name)"
            )
        case .printedTooMuch:
            Phrase(
                "\(name) has printed more than \(ProgramAnswer.outputLimit >> 20) MiB. Look for a loop that does not end.",
                "\(name) 打印的内容超过了 \(ProgramAnswer.outputLimit >> 20) MiB。请检查是否有死循环。")
        case .missing:
            Phrase(
                "There is no file \(name). Check its name with ls.", "文件 \(name) 不存在。请用 ls 核对文件名。")
        case .notExecutable:
            Phrase(
                "\(name) cannot be started. Begin a script with a line such as #!/usr/bin/env python3, or make a binary executable with chmod +x.",
                "\(name) 无法启动。脚本的第一行请写成 #!/usr/bin/env python3 这样的形式；二进制文件请用 chmod +x 设为可执行。")
        case .notAllowed:
            Phrase(
                "\(name) runs on your own computer, and this start of Kubarium does not allow that. Use a script whose name ends in .sh, which also works in a class. Or type exit, and start Kubarium in the folder for your files with:",
                "\(name) 要在你自己的电脑上运行，而这次启动的 Kubarium 不允许这样做。可以改用名称以 .sh 结尾的脚本，它在课堂上也能使用；或者输入 exit，然后在用来存放你的文件的文件夹里这样启动 Kubarium："
            )
        case .sessionIsFull:
            Phrase(
                "This session cannot record more answers of \(name). Make room with undo or reset.",
                "本次会话已无法记录 \(name) 的更多回答。请用 undo 或 reset 腾出空间。")
        }
    }
}
