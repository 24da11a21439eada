import Phrases
package import Labs
package import Tutor

/// The questions of finished labs that the learner has answered wrongly.
package struct MissedQuestions {
    private let missed: [(lab: Lab, question: LabQuestion)]
    private let texts: Texts

    package init(_ labs: [Lab], book: ProgressBook, texts: Texts) {
        missed = labs.filter(book.isDone).flatMap { lab in
            book.missedQuestions(in: lab).map { (lab, $0) }
        }
        self.texts = texts
    }

    /// The line of `progress` that offers a review of the questions; empty if there is nothing to review.
    package var offer: [String] {
        if missed.isEmpty { return [] }
        return [
            Phrase(
                "questions to look at again: \(missed.count) (type: progress --missed)",
                "需要复习的问题：\(missed.count) 个（输入 progress --missed）")[texts.language]
        ]
    }

    /// The output of `progress --missed`. The answers follow after all questions, so that the learner can think first.
    package var review: [String] {
        if missed.isEmpty {
            return [
                Phrase(
                    "You have no wrong answers to review in your finished labs.", "已完成的实验中没有答错的问题。")[
                        texts.language]
            ]
        }
        let questions = missed.enumerated().flatMap { index, item in
            let lab = Phrase("lab \(item.lab.label)", "实验 \(item.lab.label)")[texts.language]
            return ["\(index + 1). (\(lab)) \(item.question.text)"]
                + zip(LabQuestion.letters, item.question.options).map { "  \($0)) \($1)" }
        }
        let answers = missed.enumerated().map { index, item in
            // Show only a fixed answer, because an answer that the lab read from the cluster is no longer known.
            guard case .text(let answer)? = item.question.answers.first else {
                return "\(index + 1). \(item.question.reason)"
            }
            return "\(index + 1). [\(answer)] \(item.question.reason)"
        }
        return questions + ["", Phrase("The answers:", "答案：")[texts.language]] + answers
    }
}
