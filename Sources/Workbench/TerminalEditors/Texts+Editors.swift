import Labs
import Phrases

/// The messages about the learner's own editor.
extension Texts {
    func editorFailed(_ program: String, _ status: Int32) -> String {
        Phrase(
            "\(program) ended with code \(status); the file stays as it was",
            "\(program) 以代码 \(status) 结束；文件保持不变")[language]
    }

    func editorFailedAfterWrite(_ program: String, _ status: Int32) -> String {
        Phrase(
            "\(program) ended with code \(status); the file has what you saved last",
            "\(program) 以代码 \(status) 结束；文件内容为你最后一次保存的版本")[language]
    }

    func inTrash(because reason: String) -> String {
        reason
            + Phrase(
                "; `kubarium restore` has what you saved", "；你保存的内容可用 `kubarium restore` 找回"
            )[language]
    }

    func notInTrash(because reason: String) -> String {
        reason
            + Phrase(
                "; the trash cannot take what you saved, so copy it from here:",
                "；回收站无法保存你的内容，请从这里复制：")[language]
    }

    func editCancelled(_ program: String, _ status: Int32) -> String {
        Phrase(
            "\(program) ended with code \(status), so the object stays as it was",
            "\(program) 以代码 \(status) 结束，因此对象保持不变")[language]
    }

    func fileNotKept(_ path: String) -> String {
        Phrase(
            "\(path) exists or cannot be written, so it stays as it was",
            "\(path) 已存在或无法写入，因此保持不变")[language]
    }
}
