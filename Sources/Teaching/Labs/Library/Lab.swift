package import Drills
package import Cluster
package import Scenes
package import Session
package import Transcript

/// A lab: prose to read, steps to do, and a transcript of the expected console text.
package struct Lab: Sendable {
    /// The number at the start of the name, such as 3 in `03-downward-env`.
    package var number: Int
    /// The name, such as `03-downward-env`.
    package var name: String
    package var title: String
    /// The built-in labs are based on a teaching text. This is the title of the lab's section in that text.
    package var section: String
    package var seed: UInt64
    package var points: Int
    package var version = LabVersion(0)
    /// The total points of the lab's other known versions. A version is known if it was released or
    /// this user opened it.
    package var knownVersions: [LabVersion: Int] = [:]
    /// The first release for which `knownVersions` lists this lab's versions. A step finished before that release is
    /// trusted regardless of its version. `LabLibrary` sets this property together with `knownVersions`.
    package internal(set) var firstReleaseWithKnownVersions = 0
    /// The seed in the lab's file, if `seed` has been replaced by a learner's personal seed;
    /// otherwise nil.
    var replacedSeed: UInt64?
    /// Whether the goals were generated or named automatically, and not by the lab's author.
    /// `kubarium lint` reports flaws in such goals only as warnings.
    package var hasDerivedGoals = false
    /// Whether the outputs in a hand-in that was copied from a terminal must match the outputs of
    /// the replay. False if this lab was built only to judge stored work.
    package var comparesOutputs = true
    /// How many members the cluster's etcd has.
    package var etcdMembers = 1
    /// The machines, add-ons and objects of the lab's cluster; nil for the default cluster.
    package var profile: Profile?
    /// The admission plugins that the lab's cluster has enabled or disabled.
    package var options = ClusterOptions()
    /// The drill from which this lab was made, if any. A drill's lab is identified by `name`, and
    /// `number` has no meaning.
    package var drill: Drill?
    /// The lab's course, if any. The lab's number is then its position in that course.
    package var course: CoursePlace?
    /// The saved session (`Moment`) from which the lab starts, if any. Every attempt replays the session first.
    package var prelude: SessionRecording?
    /// If the lab starts from a learner's saved session (`Moment`), the name of the lab in which
    /// the session was saved.
    package var source: String?
    /// The expected duration, if the lab states one.
    package var minutes: Int?
    /// The diagram that the web page shows during the whole lab; nil if each step selects a
    /// diagram.
    package var map: SceneName?
    /// The numbers of the labs that a learner should do first.
    package var prerequisites: [Int] = []
    /// The Markdown text before the first step.
    package var introduction = ""
    /// The Markdown text that the learner sees after the last step.
    package var summary = ""
    /// The places where the translation lacks a text, so that the English text is shown.
    package var translationGaps: [String] = []
    /// The prose and the steps in the order of the file.
    package var blocks: [Block]
    /// The questions, in the order in which they are asked.
    package var questions: [LabQuestion] = []
    /// The optional prose and steps after the lab's end. They earn no points.
    package var optionalBlocks: [Block] = []
    /// Whether this value holds only the optional steps of another lab, as returned by
    /// `optionalPart`.
    package var isOptional = false
    /// Whether the lab can also run on a real cluster, which its front matter declares with
    /// `real: yes`.
    package var isForRealClusters = false
    /// Whether this value is the variant of the lab for a real cluster.
    package var isOnRealCluster = false
    package var transcript: Transcript
    /// The lab's manifests by file name. When the lab starts, they are copied to the learner's home
    /// folder on the master host.
    package var files: [String: [UInt8]]
    /// The path of the lab's file, for use in messages.
    package var file = ""
    package var transcriptFile = ""
    /// The path of the lab's file, if the lab was opened by that path and belongs to no course.
    var loosePath: String?
    package var pictures = Pictures()
    /// The scripts that a Killercoda scenario runs when its last step is done.
    package var lastPage = PageScripts()

    /// The position of a lab in a `Course`.
    package struct CoursePlace: Sendable {
        package let name: String
        package let title: String
        package let kind: Course.Entry.Kind
        let folder: String
        /// The lab's short name, such as `storage/1`. For a scenario that is in no course, the
        /// scenario's folder.
        let label: String
    }

    /// How a step of a Killercoda scenario is judged when the learner types `check`.
    package enum Checker: Sendable, Hashable {
        /// No script. The learner only reads the step.
        case reading
        /// A script. The step is done if the script exits with 0.
        case script(HostScript)
    }

    package enum Block: Sendable, Hashable {
        case prose(String)
        case step(Step)
    }

    /// One task of a lab, with its goals, hints and points.
    package struct Step: Sendable, Hashable {
        /// The step's identifier, which also names its section in the transcript.
        package var name: String
        /// The step's heading; empty if the step has none, as in a drill.
        package var title = ""
        /// The Markdown text that the learner sees just before the task, and after the step's quiz
        /// question if there is one.
        package var instructions = ""
        /// The learner's task, as Markdown.
        package var task = ""
        /// The Markdown text that the learner sees once the step is done.
        package var explanation = ""
        /// The diagram that a plain `draw` command shows during this step and the following steps.
        package var scene: SceneName?
        /// The author's changes to the slides that `demo --page` makes from this step.
        package var lecture = LectureMarks()
        /// A hidden script that runs when the step opens.
        package var setUp: String?
        /// The lines of the step's trial: a hidden script that tests the learner's solution, for
        /// example by rebooting the nodes. The goals must still hold after the script.
        package var trial: [String] = []
        /// What the `trial` script does, as phrases that complete "after Kubarium ...", such as
        /// `rebooted the nodes`.
        package var trialActions: [String] = []
        /// Whether each reached goal earns a share of the points, even if other goals are not
        /// reached.
        package var givesPartialCredit = false
        /// The translations of the messages that the goals' check commands print.
        package var phrasebook: Phrasebook?
        /// Whether the cluster keeps serving clients outside the simulation while the `trial`
        /// script runs.
        package var isLive = false
        /// The names of the steps that the learner must finish before this step; nil means all
        /// earlier steps.
        package var prerequisites: [String]?
        /// The earlier steps that this step depends on. A mistake in one of them can make this step's tests fail.
        package var dependencies: [String] = []
        /// The conditions that replace the step's tests while a step in `dependencies` is unfinished.
        package var substitutes: [StateCondition] = []
        /// Whether the step's goals are printed below its task.
        package var listsGoals = false
        /// Whether the step has a solution that a `Handout` has left out.
        var isSolutionWithheld = false
        /// The feature that the step needs and that a real cluster lacks. If set, the step is
        /// skipped on a real cluster.
        package var need: Need?
        /// The scripts that a Killercoda scenario runs when the step opens.
        package var pages: [PageScripts] = []
        package var checker: Checker?
        /// In a Killercoda scenario, the solution plus any commands that appear in the text without
        /// being marked as executable. Empty if there are no such commands.
        package var widerSolution: [ConsoleCommand] = []
        /// The Markdown text with which a Killercoda scenario explains the solution.
        package var solutionText = ""
        /// The clues: output texts that reveal the cause of a drill's fault. Each inner list has
        /// the alternative texts of one clue.
        package var clues: [[String]] = []
        /// The step's goals in the order of the lab's file, including the conditions that the
        /// learner must not break.
        package var goals: [Goal] = []
        /// The advice that `check` prints while the cluster's state makes the step impossible.
        package var obstacles: [Hint] = []
        /// `kubarium lint` tries altered versions of the solution. An altered version is not
        /// reported if its name begins with one of these texts.
        package var harmless: [String] = []
        /// The step's points; nil for an equal share of the lab's remaining points
        /// (`pointsOfSteps`).
        package var points: Int?
        /// The hints, from vague to specific.
        package var hints: [Hint] = []
        /// The solution's commands, used if the transcript has no section for the step. The
        /// commands run on the master host.
        package var solution: [ConsoleCommand] = []
        /// The line of the step's heading in the lab's file, counted from 1.
        package var line: Int

        /// The step's name in messages: its title in quotes, or its identifier if it has no title.
        package var label: String { title.isEmpty ? name : "\"\(title)\"" }

        /// The distinct names and values that appear in backticks in the step's task.
        package var namesInTask: [String] {
            var seen: Set<String> = []
            return task.split(separator: "`", omittingEmptySubsequences: false).enumerated()
                .filter { $0.offset % 2 == 1 }.map { String($0.element) }
                .filter { PromptWord(rawValue: $0) == nil }
                .filter { $0.wholeMatch(of: /[a-z][a-z0-9=-]*/) != nil && seen.insert($0).inserted }
        }

        /// The hunts of all earlier steps. Set only for the last required step that has hunts.
        var earlierHunts: [String] = []

        /// Whether the step is judged only when the learner types `check`.
        package var isJudgedOnRequest: Bool { !trial.isEmpty || checker != nil || !hunts.isEmpty }

        package init(name: String, line: Int) {
            self.name = name
            self.line = line
        }
    }

    /// One of a step's hints, which go from vague to specific.
    package struct Hint: Sendable, Hashable {
        package var text: String
        /// The condition under which the hint applies; nil if the hint always applies. The
        /// condition is checked when the learner asks for a hint.
        package var condition: HintCondition?
        /// The line in the lab's file, counted from 1.
        package var line: Int

        package init(_ text: String, condition: HintCondition? = nil, line: Int = 0) {
            self.text = text
            self.condition = condition
            self.line = line
        }
    }

    /// A condition on the cluster under which a hint applies.
    package enum HintCondition: Sendable, Hashable {
        case holds(StateCondition)
        case fails(StateCondition)

        /// Whether the hint applies now. The closure `holds` checks a condition on the cluster.
        package func fits(_ holds: (StateCondition) -> ConditionOutcome) -> Bool {
            switch self {
            case .holds(let condition): holds(condition) == .holds
            case .fails(let condition): holds(condition) != .holds
            }
        }
    }

    /// A condition on the cluster for which a replay waits, for at most `limit` of simulated time.
    package struct Wait: Sendable, Hashable {
        package var condition: StateCondition
        package var limit: Duration
    }

    /// The argument that selects this lab in `lab`, `run` and `submit`.
    package var label: String {
        loosePath ?? course?.label ?? (drill == nil ? String(number) : name)
    }

    /// Whether the seed belongs to the lab's content, so that all learners use the same seed.
    package var hasFixedSeed: Bool { drill != nil || prelude != nil }

    /// Returns a copy of the lab that uses a learner's personal `seed`.
    package func with(seed: UInt64) -> Lab {
        var lab = self
        lab.seed = seed
        lab.replacedSeed = ownSeed
        return lab
    }

    /// The seed in the lab's file.
    package var ownSeed: UInt64 { replacedSeed ?? seed }

    package var hasLearnersSeed: Bool { seed != ownSeed }

    /// Whether the lab needs a specially prepared cluster: a custom profile, a replayed session, or
    /// a hidden set-up script.
    package var isStaged: Bool {
        profile != nil || prelude != nil || !options.isEmpty
            || steps.contains { $0.setUp != nil }
    }

    /// Whether the lab is a task of an exam.
    package var isExam: Bool { drill?.name.task != nil }

    /// Whether the lab is a task of a mock exam. Such an exam shows no result before its end.
    package var isMock: Bool { drill?.name.isMock == true }

    /// The session recording with which each attempt begins. The recording has no commands, unless
    /// the lab starts from a learner's saved session.
    package var start: SessionRecording {
        if let prelude { return prelude }
        var recording = SessionRecording(
            seed: seed, nodeCount: profile?.topology.nodeCount ?? Topology.document.nodeCount,
            etcdMembers: etcdMembers)
        recording.profile = profile
        recording.options = options
        return recording
    }

    package var steps: [Step] {
        blocks.compactMap { if case .step(let step) = $0 { step } else { nil } }
    }

    /// Returns `steps[index]` without copying the other steps; nil if `index` is past the end.
    package func step(at index: Int) -> Step? {
        let positions = blocks.indices.filter { if case .step = blocks[$0] { true } else { false } }
        guard index < positions.count, case .step(let step) = blocks[positions[index]] else {
            return nil
        }
        return step
    }

    /// Returns the diagram for the step at `index`. A step that names no diagram keeps the diagram
    /// of the previous step.
    package func scene(at index: Int) -> SceneName? {
        steps.prefix(index + 1).compactMap(\.scene).last
    }

    /// The optional steps as a separate lab; nil if there are none.
    package var optionalPart: Lab? {
        var part = self
        part.blocks = optionalBlocks
        part.optionalBlocks = []
        part.questions = []
        part.points = 0
        part.isOptional = true
        part.introduction = ""
        part.summary = ""
        return part.steps.isEmpty ? nil : part
    }

    /// A copy of the lab in which the optional steps follow the required steps as ordinary steps.
    package var withOptionalSteps: Lab {
        var whole = self
        whole.blocks = blocks + optionalBlocks
        whole.optionalBlocks = []
        return whole
    }

    /// The points of each step. A step without a `points:` line gets an equal share of the lab's
    /// remaining points.
    ///
    /// If the remaining points do not divide evenly, the first steps get one more point each.
    package var pointsOfSteps: [Int] {
        let steps = steps
        let sharing = steps.count { $0.points == nil }
        let rest = max(0, points - steps.compactMap(\.points).reduce(0, +))
        var position = 0
        return steps.map { step in
            if let points = step.points { return points }
            position += 1
            return rest / sharing + (position <= rest % sharing ? 1 : 0)
        }
    }

    /// Returns all prose between the previous task and the task at `index`. If `index` is past the
    /// last step, returns the prose after the last task.
    package func prose(before index: Int) -> String {
        Self.joined(prose(aboveQuestionOf: index), prose(belowQuestionOf: index))
    }

    /// Returns the part of the prose that the learner may see before answering the quiz question of
    /// the step at `index`. This prose precedes the task.
    package func prose(aboveQuestionOf index: Int) -> String {
        Self.joined(
            index == 0 ? introduction : step(at: index - 1)?.explanation ?? "", lead(of: index))
    }

    /// Returns the prose between the quiz question and the task of the step at `index`. The learner
    /// sees this prose only after the question, because it may reveal the answer.
    package func prose(belowQuestionOf index: Int) -> String {
        step(at: index)?.instructions ?? summary
    }

    /// Joins the non-empty `parts` with blank lines.
    package static func joined(_ parts: String...) -> String {
        parts.filter { !$0.isEmpty }.joined(separator: "\n\n")
    }

    /// Returns the prose blocks directly before the step at `index`. If `index` is the number of
    /// steps, returns the prose blocks after the last step.
    package func lead(of index: Int) -> String {
        var seen = 0
        var text: [String] = []
        for block in blocks {
            switch block {
            case .prose(let prose): if seen == index { text.append(prose) }
            case .step: seen += 1
            }
        }
        return text.joined(separator: "\n\n")
    }

    /// The commands of a step with their expected outputs.
    package func section(of step: Step) -> Transcript.Section {
        transcript.section(step.name) ?? Transcript.Section(name: step.name)
    }
}

/// An error in a lab's files; the message names the file and line.
package struct LabError: Error, Sendable, CustomStringConvertible {
    package var description: String
    /// Whether the cause is a file that is not UTF-8.
    package var isEncodingError = false

    package init(_ description: String) { self.description = description }

    init(encodingError description: String) {
        self.description = description
        isEncodingError = true
    }
}
