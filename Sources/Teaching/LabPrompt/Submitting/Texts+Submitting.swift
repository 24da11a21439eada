package import Labs
import Phrases
import SavedWork
import Session
import UserFiles

/// The messages of `submit` about its options, its file and the learner's name.
extension Texts {
    var nameIsInvalid: String {
        Phrase(
            "--name takes your name, in up to \(HandIn.maxNameLength) characters",
            "--name 后应为你的名字，最多 \(HandIn.maxNameLength) 个字符")[language]
    }

    var attemptHasSeed: String {
        Phrase(
            "an attempt has its own seed: give --attempt or --seed",
            "每次尝试都有自己的种子：--attempt 和 --seed 只能使用其中一个")[language]
    }

    var classTakesNoOptions: String {
        Phrase(
            "in a class, submit hands in your best attempt under your name; leave out the options",
            "在课堂中，submit 以你的名字提交最好的一次尝试；请去掉选项")[language]
    }

    func noAttempt(withSeed seed: UInt64, lab: String) -> String {
        Phrase(
            "no attempt at lab \(lab) has seed \(seed); leave out --seed",
            "实验 \(lab) 没有使用种子 \(seed) 的尝试；请去掉 --seed")[language]
    }

    // MARK: - The file

    func cannotWrite(_ path: String, _ problem: FileProblem) -> String {
        Phrase("\(path) cannot be written: \(problem)", "无法写入 \(path)：\(problem)")[language]
    }

    package func holdsOtherContent(_ path: String) -> String {
        Phrase(
            "\(path) already exists and holds something else; name another file, or delete it first",
            "\(path) 已存在，且内容属于其他类型；请换一个文件名，或先删除它")[language]
    }

    func holdsWork(of owner: String, _ path: String) -> String {
        Phrase(
            "\(path) holds the work of \(owner), so it stays; name another file, or say who you are with --name",
            "\(path) 中是 \(owner) 的作业，因此保持不变；请换一个文件名，或用 --name 说明你是谁"
        )[language].withoutControlCharacters
    }

    func screenIsEdited(_ path: String) -> String {
        Phrase(
            "you have changed \(path) above its proof, so it stays; move your words to the file's end, where submit keeps them, or name another file",
            "你修改过 \(path) 中证明之前的内容，因此它保持不变；请把你写的内容移到文件末尾（submit 会保留那里的内容），或换一个文件名")[language]
    }

    func replacedHandIn(_ path: String, entry: String) -> String {
        Phrase(
            "the earlier \(path) is in the trash; to get it back: kubarium restore \(entry)",
            "原来的 \(path) 已放入回收站；如需恢复：kubarium restore \(entry)")[language]
    }

    var additionsStay: String {
        Phrase("the lines that you added are still at the file's end", "你添加的内容仍在文件末尾")[language]
    }

    func holdsAdditions(toLab lab: String, _ path: String) -> String {
        Phrase(
            "\(path) holds lines that you added to lab \(lab), so it stays; name another file",
            "\(path) 中有你为实验 \(lab) 添加的内容，因此保持不变；请换一个文件名"
        )[language].withoutControlCharacters
    }

    func additionsAreLeft(in path: String) -> String {
        Phrase(
            "\(path) has added lines at its end, below other work. If you need them, copy them into the new file",
            "\(path) 中是另一份作业，其末尾有添加的内容。如有需要，请把这些内容复制到新文件中")[language]
    }

    func otherFileIsBetter(_ path: String, points: Int) -> String {
        Phrase(
            "warning: \(path) earns more points (\(points)). If it is your work, hand in that file instead",
            "警告：\(path) 的得分更高（\(points) 分）。如果它是你的作业，请改为提交该文件")[language]
    }

    /// Warns that the kept file needs a particular class word and name. The caller appends `handInInstead`.
    func staysWithWord(_ path: String, _ kept: HandIn, _ own: Enrolment) -> String {
        let earned = points(kept.points, of: kept.lab.points)
        return Phrase(
            "warning: \(path) stays, but earns its \(earned) only with the class word \"\(own.word)\" and the name \"\(own.learner)\". ",
            "警告：\(path) 保持不变，但仅当班级口令是“\(own.word)”、名字是“\(own.learner)”时才能得到 \(earned)。"
        )[language].withoutControlCharacters
    }

    func handInInstead(_ other: HandIn, _ own: Enrolment, command: String) -> String {
        let earned = points(other.points, of: other.lab.points)
        return Phrase(
            "If \"\(own.word)\" and \"\(own.learner)\" are right, hand in that work (\(earned)) instead: \(command) --seed \(other.seed)",
            "如果“\(own.word)”和“\(own.learner)”才是对的，请改为提交那份作业（\(earned)）：\(command) --seed \(other.seed)"
        )[language].withoutControlCharacters
    }

    func misnamedIsInTrash(_ path: String, entry: String) -> String {
        Phrase(
            "\(path) held this work under the other name, and is now in the trash (kubarium restore \(entry))",
            "\(path) 中是写有另一个名字的同一份作业，现已放入回收站（kubarium restore \(entry)）")[language]
    }

    // MARK: - The name

    var nameTheFile: String {
        Phrase(
            "the proof in this file has no name. If it is your work, put your name into the file's name. Otherwise, give submit another file",
            "此文件中的证明没有名字。如果它是你的作业，请把你的名字写进文件名；否则请为 submit 指定另一个文件")[language]
    }

    func correctTheName(_ earlier: String, _ attempt: Int, command: String) -> String {
        Phrase(
            "if \(earlier) was a typo in your own name, correct it: \(command) --attempt \(attempt)",
            "如果 \(earlier) 是你输错的名字，请这样更正：\(command) --attempt \(attempt)"
        )[language].withoutControlCharacters
    }

    func nameIsRemembered(_ name: String, command: String) -> String {
        Phrase(
            "the proof has the name \(name), which was given here before. If that is not you, type: \(command) --name \"YOUR NAME\"",
            "证明里写的是之前在这里用过的名字：\(name)。如果这不是你，请输入：\(command) --name 你的名字"
        )[language].withoutControlCharacters
    }

    func unownedIsBetter(_ attempt: Int, command: String) -> String {
        Phrase(
            "attempt \(attempt) has more points, but may be another learner's. If it is yours, type: \(command) --attempt \(attempt)",
            "第 \(attempt) 次尝试得分更高，但它可能属于其他学员。如果它是你的，请输入：\(command) --attempt \(attempt)"
        )[language].withoutControlCharacters
    }

    func whoseWork(lastGiven name: String, command: String) -> String {
        let named = "\(command) --name \(LabLibrary.quoted(name))"
        return Phrase(
            "no file was written, because Kubarium cannot tell whether this attempt is the work of \(name). If it is, type: \(named). Otherwise, give your own name there",
            "未写入文件，因为 Kubarium 无法确定这次尝试是否属于 \(name)。如果是，请输入：\(named)。否则请在该命令中写上你自己的名字"
        )[language].withoutControlCharacters
    }
}
