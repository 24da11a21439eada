/// What a learner has given with `--learner` and `--class`. A teacher who grades with that word takes no other work.
package struct Enrolment: Codable, Hashable, Sendable {
    package let learner: String
    package let word: String

    package init(learner: String, word: String) { (self.learner, self.word) = (learner, word) }
}
