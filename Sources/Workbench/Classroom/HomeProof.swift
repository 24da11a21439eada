import Encoding
import LabPrompt
import Labs
import Session
import Tutor

/// A proof that a learner has made outside the class. The teacher adds it to that learner's hand-ins.
struct HomeProof: Sendable {
    let lab: LabKey
    /// The proof with the learner's name in it.
    let text: String
    /// The name in the uploaded file, if it differs from the learner's name.
    let otherName: String?

    /// Reads the file that the teacher's page has sent as `base64`.
    ///
    /// - Throws: If the file is too large, is not a proof, or belongs to a lab that is not in `menu`.
    init(base64: [UInt8], of learner: String, menu: LabMenu) throws(Refusal) {
        guard base64.count <= Defaults.uploadBytes else {
            throw Refusal("That file is too large for a proof.", "这个文件太大，不是证明。")
        }
        let bytes = Base64.decode(String(decoding: base64, as: UTF8.self)) ?? []
        guard let sent = TextFile.decode(bytes) else {
            throw Refusal(
                "That file is not UTF-8 text. Upload the file that `kubarium submit` wrote, or save this one as UTF-8.",
                "这个文件不是 UTF-8 文本。请上传 `kubarium submit` 生成的原文件，或将此文件另存为 UTF-8。")
        }
        let given = ConsoleTextFile.proof(in: sent) ?? sent
        guard RecordingText.isRecording(given), let name = RecordingText.lab(of: given) else {
            throw Refusal(
                "That file is no proof that this Kubarium can read. The learner writes one with `kubarium submit`.",
                "这个文件不是本版 Kubarium 能读取的证明。学员可以用 `kubarium submit` 生成证明。")
        }
        guard let lab = menu.key(ofLabCalled: name) else {
            let name = name.withoutControlCharacters
            throw Refusal(
                "That proof is of \(name), which is not one of this class's labs.",
                "这份证明属于 \(name)，它不是本课堂的实验。")
        }
        self.lab = lab
        text = RecordingText.naming(learner, in: given)
        otherName = RecordingText.learner(of: given).flatMap {
            $0.lowercased() == learner.lowercased() ? nil : $0.withoutControlCharacters
        }
    }
}
