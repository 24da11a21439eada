// The messages between the page and Kubarium. `Incoming` and `Outgoing` have the same names as `ToPage` and
// `FromPage` in PageMessage.swift; a test compares them.

export type Passage = {
  isLeft: boolean;
  course: "read" | "write" | "bounce" | "loss";
  caption: string;
  label: string;
  result: string;
};
/** The figures of the scene `versions`. */
export type Figure =
  | { type: "text"; text: string; tone: string }
  | { type: "lanes"; lanes: string[]; messages: Passage[] };

/** `Shape.swift` and `Scene.swift` explain the members of the next five. */
export type State =
  | "plain"
  | "faint"
  | "good"
  | "bad"
  | "busy"
  | "open"
  | "off"
  | "leaving"
  | "done"
  | "goal"
  | "untrue";
export type Shape = {
  id: string;
  form:
    | "frame"
    | "band"
    | "panel"
    | "card"
    | "chip"
    | "terminal"
    | "diamond"
    | "wish"
    | "store"
    | "pod"
    | "member"
    | "bar"
    | "row"
    | "paper"
    | "pile"
    | "cell"
    | "stamp"
    | "gauge"
    | "text"
    | "tag"
    | "value"
    | "wire"
    | "object"
    | "event"
    | "button"
    | "advice";
  /** x, y, width and height; a wire has `path` and `head` instead. */
  box?: [number, number, number, number];
  path?: string;
  head?: "none" | "arrow" | "dot" | "cross" | "barrier";
  label?: string;
  note?: string;
  remark?: string;
  state?: State;
  hue?: number;
  share?: number;
  count?: number;
  thing?: string;
  names?: string[];
  member?: string;
  opens?: string;
  command?: string;
  pulses?: boolean;
};
export type Flight = {
  legs: string[];
  label: string;
  cargo: string;
  state: State;
  head: string;
  rest: [number, number];
  mark: [number, number] | null;
};
/** `put` and `drop` change the shapes of the hop before; those of the first hop change the drawing's. */
export type Hop = {
  key: string;
  caption: string;
  flights: Flight[];
  lit: string[];
  details: string;
  put: Shape[];
  drop: string[];
};
export type Drawing = {
  width: number;
  height: number;
  shapes: Shape[];
  caption: string;
  cutCommand: string;
  /** What takes the last request and its verdict out of `shapes`. */
  atRest?: Pick<Hop, "put" | "drop">;
  film?: { key: string; title: string; hops: Hop[] };
};
/** It has a drawing, figures, or a refusal. */
export type Scene = {
  zoom: string;
  isChosen: boolean;
  sentences?: string[];
  drawing?: Drawing;
  figures?: Figure[];
  refusal?: string;
};

/** One of our labs by its number; any other by its name. */
export type LabKey = number | string;
export type Form = "option" | "yesOrNo" | "number" | "words";
export type Question = {
  number: number;
  isPrediction: boolean;
  text: string;
  options: string[];
  /** Null unless it takes an answer now. */
  form: Form | null;
  reply: string[];
  isRight: boolean | null;
};
export type Section = {
  /** Counted from 1, in the lab or among its optional steps. */
  number: number;
  isOptional: boolean;
  /** Empty except in the first section. */
  introduction: string;
  title: string;
  /** What stands above the question. */
  prose: string;
  /** What stands below it; empty while the question stands alone. */
  instructions: string;
  /** Empty until the step is done. */
  explanation: string;
  /** Null for a lab's last words. */
  task: string | null;
  isDone: boolean;
  question: Question | null;
  /** The names of the goals of a step that is done, and whether its solution was used. */
  reached?: string[];
  isShown?: boolean;
  hints?: string[];
  /** What finishes the open step: its goals by themselves, `check`, or the end of a mock exam. */
  judge?: "goals" | "trial" | "parts" | "checker" | "reading" | "end";
  /** A scenario's solution as Markdown; empty until the learner has asked for it. */
  solution?: string;
  goals?: { count: number; reached: number; missing: string[]; checklist: Goal[] };
};
/** A named goal or guard. A lab of an earlier format has none. */
export type Goal = {
  name: string;
  isGuard: boolean;
  isMet: boolean;
  explanation: string[];
};
export type Lesson = {
  lab: LabKey;
  kind: "lab" | "drill" | "task" | "exam";
  /** What names it at the prompt. */
  label: string;
  title: string;
  step: number;
  steps: number;
  sections: Section[];
  /** What the last section shows: its question alone, its task, or its result. */
  phase: "predict" | "work" | "see";
  offersOptional: boolean;
  /** Null outside a race. `par` is null unless a known order breaks the rule of a puzzle. */
  race: { moves: number; par: number | null } | null;
  score: { points: number; of: number; understood: number; questions: number };
};
export type Action = { label: string; act: () => void };
/** What `learner/result.js` shows. All texts are in the page's language; `backticks` mark code in `text` and in a row's label. */
export type Outcome = {
  title: string;
  /** Without `text` it reads "8 of 10 points". `pass.value` is in the unit of `value`. */
  score?: { value: number; of: number; text?: string; pass?: { value: number; text: string } };
  text?: (string | Node)[];
  bars?: { label: string; value: number; of: number; text?: string }[];
  rows?: { label: string; note?: string; state?: "good" | "partly" | "bad" | "open"; action?: Action }[];
  /** The first one is the advice. */
  next: Action[];
  /** Asks for the proof; without it the page offers no download. */
  proof?: () => void;
};
export type Lab = {
  key: LabKey;
  label: string;
  number: number;
  name: string;
  title: string;
  steps: number;
  minutes: number | null;
  chapter: string;
};
/** A way through the labs, by their numbers. */
export type Path = { title: string; labs: number[] };
/** Something to do after a lab or a drill. */
export type Offer = { label: string; command: string };
export type Cell = { standing: "done" | "shown" | "open" | "ahead"; stumbles: number };
export type Grid = {
  lab: LabKey;
  steps: string[];
  questions: string[];
  rows: { name: string; cells: Cell[] }[];
  groups: { step: number; kind: "error" | "answer"; text: string; learners: string[] }[];
};
/** `step` is the one that was open after the command. */
export type Turn = { command: string; output: string; entries: number; step: number };
export type CellPlace = { name: string; lab: LabKey; step: number };
export type Replay = CellPlace & { attempt?: number; turns: Turn[] };
/** Without `attempt`, where the learner is now. */
export type Moment = { name: string; lab?: LabKey; attempt?: number; entries?: number; step?: number };
export type HandIn = { lab: LabKey; points?: number; of?: number };
export type Printed = { terminal: string; text: string; isEcho: boolean };
export type Terminal = {
  name: string;
  /** Null unless the terminal expects a line. */
  prompt: string | null;
  /** `keys` are for an editor or the pager. `enter` and `nothing` mean that a command runs; `enter` skips its wait. */
  expects: "line" | "secret" | "keys" | "enter" | "nothing";
  /** How many lines and keys the session has accepted for this terminal. Null while no session runs. */
  entered: number | null;
  reader: "shellOnMaster" | "shellElsewhere" | "program";
  isFront: boolean;
};
/** Times are the cluster's, in milliseconds; `zone` is in seconds. */
export type Clock = { start: number; now: number; zone: number; speed: number | null; canRewind: boolean };
export type Inspection = {
  title: string;
  yaml: string;
  logs: string;
  why: string;
  story: string;
  actions: { label: string; command: string }[];
  /** `words` are for `show`. */
  zooms: { zoom: string; words: string }[];
};
export type Result = {
  tool: "editor" | "browser";
  command: string;
  output: string;
  isGood: boolean;
  problems: { line: number; text: string }[];
};
export type File = { name: string; text: string };

/** A running exam. `end` is in seconds since 1970. */
export type Sitting = {
  end: number;
  canEnd: boolean;
  isMock: boolean;
  /** `weight` is in percent. */
  tasks: {
    title: string;
    weight: number;
    isSolved: boolean;
    isOpen: boolean;
    wasOpened: boolean;
    isFlagged: boolean;
  }[];
};
/** `serial` counts how often the learner has asked for it. `firstMissed` is a task's number. */
export type ExamReport = {
  serial: number;
  points: number;
  of: number;
  pass: { value: number; text: string } | null;
  bars: { label: string; value: number; of: number }[];
  tasks: { title: string; points: number; of: number; time: string }[];
  firstMissed: number | null;
};
/** `percent` is null until the learner has had the report. */
export type LastExam = { isRunning: boolean; percent: number | null };
/** A task of an exam that is over. `explanation` is Markdown, and `practice` names the same task as a drill. */
export type Review = {
  heading: string;
  goals: { name: string; isMet: boolean; expected: string; found: string; advice: string[] }[];
  notes: string[];
  commands: string[];
  explanation: string;
  solution: string[];
  practice: string;
};

/** `scene` is a place in the deck's scenes, and `played` says how many items of the script have been played by then. */
export type Cue = {
  step: number;
  played: number;
  scene: number;
} /** The texts of a step. Each step begins with its `lead`, which may be empty. */ & (
  | { kind: "lead" | "instructions" | "task" | "explanation"; text: string }
  | { kind: "question"; question: number }
  /** The moment at which the cluster has shown the answer. */
  | { kind: "answer"; question: number }
  /** Without `input`, what a program in the background has printed. */
  | {
      kind: "command";
      terminal: string;
      prompt: string;
      input: string[];
      output: string[];
      /** `LectureCommand.swift` explains these two. */
      role: "shown" | "setUp" | "leftOut";
      marked: number[];
    }
  /** The cluster has gone on until the step was done. */
  | { kind: "wait" }
);
export type DeckQuestion = {
  isPrediction: boolean;
  hidesMap: boolean;
  text: string;
  options: string[];
  form: Form;
  answer: string;
  reason: string;
};
/** What a teacher wants on the projector. Each click has another `id`. */
export type Order = { lab: LabKey; question: number | null; id: number };
/** A whole lab for the presenter's page. Only that of a class has an `order`. */
export type Deck = {
  lab: LabKey;
  label: string;
  title: string;
  introduction: string;
  summary: string;
  /** With the marks of `LectureMarks.swift`. */
  steps: { title: string; skips: boolean; before: string; after: string; hops: number; hasShowLines: boolean }[];
  /** Whether it shows every sentence, command and hop, and not the lecture. */
  showsAll: boolean;
  /** The picture of the title slide. */
  cover: Scene;
  pictures: Record<string, string>;
  cues: Cue[];
  scenes: Scene[];
  questions: DeckQuestion[];
  order?: Order;
};
export type Move =
  | "space"
  | "next"
  | "back"
  | "command"
  | "earlierStep"
  | "laterStep"
  | "title"
  | "detour"
  | "screen"
  | "notes";
export type Phase = "open" | "closed" | "revealed";
/** The last three come when the poll is revealed. */
export type Poll = {
  phase: Phase;
  text: string;
  options: string[];
  form: Form;
  given?: string;
  answer?: string;
  reason?: string;
  isRight?: boolean;
};
/** An empty `choice` stands for all answers that the question does not foresee. */
export type Tally = {
  phase: Phase;
  text: string;
  options: string[];
  form: Form;
  answered: number;
  present: number;
  rows: { choice: string; count: number; isRight: boolean }[];
};

export type Size = { columns: number; rows: number };
/** A row of the grades. `points` is null if nothing was handed in, or if the hand-in needs the teacher's `decision`. */
export type GradedHandIn = {
  learner: string;
  lab: string | null;
  points: number | null;
  of: number;
  decision: string | null;
  feedback: string[];
  notes: string[];
};
export type Learner = {
  name: string;
  place: { lab: LabKey; step: number; steps: number } | null;
  presence: "here" | "away" | "ended" | "free" | "removed";
  activity: {
    task?: string;
    command?: string;
    minutes?: number;
    failures?: number;
    isStuck?: boolean;
    hasHandUp?: boolean;
  };
  points: HandIn[];
  /** The labs of the hand-ins that could not be saved yet. */
  unsaved: LabKey[];
  /** How much later than for all the exam ends for this learner; null if no more time can be given. */
  extraMinutes: number | null;
};

export type Incoming = {
  /** `now` is the server's time in seconds since 1970, and `code` the join code. */
  welcome: {
    labs: Lab[];
    paths: Path[];
    topics: string[];
    competencies: { name: string; title: string }[];
    curricula: string[];
    now: number;
    code?: string;
    token?: string;
    personalCode?: string;
    isCodeNew?: boolean;
  };
  /** Null empties a class's projector. */
  deck: Deck | null;
  /** A key at the terminal of `demo --page`, or a button of the teacher's page. */
  demo: Move;
  /** Whether the session has lent its prompt to the presenter. */
  detour: boolean;
  poll: Poll | null;
  tally: Tally | null;
  sitting: Sitting | null;
  "exam-report": ExamReport | null;
  "last-exam": LastExam | null;
  review: Review | null;
  /** The labs again, after the class has got one more. */
  labs: Lab[];
  /** The open lab's pictures as data: URLs, by the addresses in its text. */
  pictures: Record<string, string>;
  grid: Grid;
  replay: Replay;
  /** The lab that a moment has become. */
  given: LabKey;
  /** CSV; empty if nothing has been handed in. */
  gradebook: string;
  /** The report of `kubarium grade --format json`. Each exam is a table, beginning with its heading. */
  grades: { submissions: GradedHandIn[]; exams: string[][][] };
  learners: Learner[];
  /** `seconds` are those that are left, and `reportSeconds` those until the reports. */
  exam: { tasks: number; seconds: number; reportSeconds: number };
  /** The labs whose hand-ins are closed. */
  closed: LabKey[];
  /** For each of the teacher's own labs, whether learners may see its solutions. */
  solutions: { lab: LabKey; isShown: boolean }[];
  /** Comes before `refused`: the name of a seat that differs from the given name only in accents. */
  namesake: string;
  refused: string;
  /** The seat is open in too many other tabs. */
  replaced: string;
  pong: null;
  size: Size;
  /** The open step, and the last command, for the teacher's table. */
  task: { lab: LabKey; title: string; step: number; steps: number; text: string } | null;
  typed: { command: string; failures: number };
  seat: string;
  notice: string;
  announcement: string;
  /** The teacher's line to this learner alone. */
  remark: string;
  /** The lab that the teacher has opened for all. */
  opened: LabKey;
  /** What the terminal asks with [Y/n]; null once it is answered. */
  question: string | null;
  points: HandIn[];
  hand: boolean;
  /** Whether an editor, the pager or a question has the terminal in front. The session takes no request then. */
  held: boolean;
  /** The steps that are done, by the lab's name. */
  progress: Record<string, number>;
  lesson: Lesson | null;
  /** Empty until the open lab is done. */
  offers: Offer[];
  /** A proof, for the browser to save. */
  download: File;
  /** The download that needs the learner's name first, and the name that was given last. */
  "ask-name": { of: "lab" | "exam"; learner: string };
  scene: Scene;
  printed: Printed;
  forget: undefined;
  clock: Clock;
  terminals: Terminal[];
  /** Text for a terminal's screen. The text includes the entered lines, but not the prompt that is waiting. */
  output: { terminal: string; text: string };
  /** The answer to `complete`: the new text before the cursor, and the words that fit. */
  completion: { terminal: string; before: string; candidates: string[] };
  /** All lines that were entered, oldest first. Without `isWhole`, the lines to add. */
  history: { lines: string[]; isWhole: boolean };
  files: string[];
  sites: string[];
  file: File;
  saved: File;
  result: Result;
  inspection: Inspection;
};

export type Outgoing = {
  /** A key or a paste for an editor or the pager. */
  keys: { terminal: string; text: string };
  /** Tab, with the text on both sides of the cursor. */
  complete: { terminal: string; before: string; after: string };
  history: null;
  /** The learner has pressed Enter while a command runs. True if the line is empty. */
  ahead: boolean;
  /** A piece of a long paste; `line` or `keys` has the last one. From a teacher, a piece of a file in Base64. */
  part: string;
  size: Size;
  ping: undefined;
  /** These three take a learner's name. */
  watch: string;
  free: string;
  remove: string;
  "free-absent": undefined;
  announce: string;
  tell: { name: string; text: string };
  exam: { tasks: number; minutes: number; level: number; curriculum?: string; isMock?: boolean };
  "end-exam": undefined;
  "more-time": { name: string; minutes: number };
  "close-hand-ins": LabKey;
  "open-hand-ins": LabKey;
  "show-solutions": LabKey;
  "withhold-solutions": LabKey;
  /** The learner whose proof the parts before it are. */
  "add-proof": string;
  grade: null;
  lab: LabKey;
  grid: LabKey;
  replay: CellPlace;
  moment: Moment & { task: string; check: string };
  gradebook: null;
  submit: null;
  /** Ends the pause at a question or at a step's result. */
  "go-on": null;
  /** Runs a line at the prompt in front. What the learner is typing there stays. */
  run: string;
  /** Asks for the proof of the open lab, or for those of the last exam. */
  download: { of: "lab" | "exam"; learner?: string };
  /** Leaves the open lab. */
  "own-cluster": null;
  leave: null;
  hand: boolean;
  show: string;
  inspect: string;
  speed: number;
  step: null;
  rewind: number;
  line: { terminal: string; text: string };
  /** Gives a terminal the keyboard, and opens it if it is new. */
  front: { terminal: string };
  interrupt: { terminal: string };
  end: { terminal: string };
  suspend: { terminal: string };
  read: string;
  write: File & { replaces: boolean };
  check: string;
  visit: { site: string; path: string };
  demo: Move;
  /** How many items of the script have been played; null returns to the script. */
  detour: number | null;
  present: Order;
  /** Where the projector is in a poll. */
  ask: { question: number; phase: Phase } | null;
  vote: string;
};

export type Handlers = { [Type in keyof Incoming]?: (value: Incoming[Type], at: number) => void };

/** A connection to a session or a class. */
export type Link = {
  on(handlers: Handlers): void;
  send<Type extends keyof Outgoing>(type: Type, value: Outgoing[Type]): void;
};

/** Types a command for the learner. With `isWord` a shell in a container may read it, too. */
export type Run = (command: string, isWord?: boolean) => void;
