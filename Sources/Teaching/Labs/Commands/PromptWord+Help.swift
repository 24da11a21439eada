import Phrases

/// The help for a command that Kubarium adds to the prompt, such as `hint` or `why`.
struct HelpEntry: Sendable {
    /// The headings of `help`, in their order.
    enum Group: CaseIterable { case task, cluster, machines, work }

    /// The command's name and arguments, such as `check [hint]`.
    let usage: String
    let group: Group
    /// The situations in which plain `help` lists the command. If empty, only `help --all` lists
    /// the command.
    let topics: Set<HelpTopic>
    /// The summary that `help` lists, at most `PromptHelp.gistWidth` columns wide.
    let gist: Phrase
    /// What `help WORD` says.
    let text: Phrase
    let example: String

    init(
        _ usage: String, _ group: Group, in topics: Set<HelpTopic>, _ gist: Phrase, _ text: Phrase,
        example: String
    ) {
        self.usage = usage
        self.group = group
        self.topics = topics
        self.gist = gist
        self.text = text
        self.example = example
    }

    var word: String { PromptWord.firstWord(of: usage) }

    static func named(_ word: String) -> HelpEntry? { all.first { $0.word == word } }

    /// The help entries of all commands, in the order in which `help` lists them.
    static let all: [HelpEntry] = ofTask + ofCluster + ofMachines + ofWork

    private static let ofTask = [
        HelpEntry(
            "task [--all]", .task, in: [.lab, .drill, .exam],
            Phrase("show the task again", "再次显示任务"),
            Phrase(
                "Shows the open step again. `task --all` lists its goals, and all that must stay. Enter on an empty line repeats only the task.",
                "再次显示当前步骤。`task --all` 列出它的目标，以及所有必须保持不变的内容。在空行上按回车只会重复任务本身。"), example: "task"),
        HelpEntry(
            "check [hint]", .task, in: [.lab, .drill, .examWithCheck],
            Phrase("what is still missing", "还缺少什么"),
            Phrase(
                "Says what the open step needs next; `check --all` lists every goal with its rule. A drill is judged only when you type `check`.",
                "说明当前步骤接下来还缺什么；`check --all` 列出每个目标及其规则。练习只在你输入 `check` 时评判。"), example: "check"),
        HelpEntry(
            "hint", .task, in: [.lab, .drill], Phrase("get a hint", "获得提示"),
            Phrase(
                "Gives a hint for the open step. Type it again for a clearer one.",
                "给出当前步骤的提示。再次输入可得到更具体的提示。"), example: "hint"),
        HelpEntry(
            "answer [VALUE]", .task, in: [.lab], Phrase("answer a question", "回答问题"),
            Phrase(
                "Answers the open question, or states a value that the step asks you to find. Without a value, it shows the question again. For a yes-or-no question, you can just type `yes` or `no`.",
                "回答当前的问题，或给出步骤要求你查找的值。不带值时再次显示问题。是非题也可以直接输入“是”或“否”。"), example: "answer b"),
        HelpEntry(
            "undo", .task, in: [.lab, .drill, .freePlay],
            Phrase("take back the last change", "撤销上一次改动"),
            Phrase(
                "Takes back the last command that changed something, and returns the cluster to its state before that command. Type it again to go further back.",
                "撤销上一条造成改动的命令，并让集群回到该命令之前的状态。可重复使用。"), example: "undo"),
        HelpEntry(
            "reset [lab | cluster]", .task, in: [.lab, .drill, .freePlay],
            Phrase("start again", "重新开始"),
            Phrase(
                "Goes back to the start of the step. `reset lab` goes back to the start of the lab. Outside a lab, `reset cluster` gives you a fresh cluster.",
                "回到步骤开始。`reset lab` 回到实验开始。在实验之外，`reset cluster` 给你一个全新的集群。"),
            example: "reset lab"),
        HelpEntry(
            "solution", .task, in: [.lab, .drill],
            Phrase("show it, for no points", "显示解答，不计分"),
            Phrase(
                "Shows the commands that solve the open step. The step then earns no points.",
                "显示当前步骤的参考解答。该步骤不再计分。"), example: "solution"),
        HelpEntry(
            "skip [anyway]", .task, in: [.lab, .drill],
            Phrase("solve it, for no points", "代为完成，不计分"),
            Phrase(
                "Types the solution of the open step for you. `skip anyway` ends the step and types nothing. The step earns no points.",
                "代你输入当前步骤的解答。`skip anyway` 直接结束步骤，不输入任何命令。该步骤不计分。"), example: "skip"),
        HelpEntry(
            "optional", .task, in: [], Phrase("open the optional steps", "打开选做步骤"),
            Phrase(
                "After the end of a lab, opens its further steps. They earn no points.",
                "实验结束后，打开其余的选做步骤。这些步骤不计分。"), example: "optional"),
    ]

    private static let ofCluster = [
        HelpEntry(
            "why [KIND/NAME] [-n NAMESPACE] [--all]", .cluster, in: [.lab, .drill, .freePlay],
            Phrase("find the cause of trouble", "查找故障的原因"),
            Phrase(
                "Says what is wrong with an object, and the cause. `--all` adds the commands, reconciles and writes that led to it. Plain `why` explains your last request or connection that failed. In a drill it counts as a hint.",
                "说明对象有什么问题及其原因。`--all` 还会列出导致这一状态的命令、调谐和写入。只输入 `why` 则解释上一个失败的请求或连接。在练习中它算作一次提示。"
            ), example: "why deployment/coredns -n kube-system"),
        HelpEntry(
            "draw [SCENE [OBJECT]] [--svg FILE]", .cluster, in: [.lab, .drill, .freePlay],
            Phrase("a picture of the cluster", "画出集群"),
            Phrase(
                "Draws the cluster as it is now. Plain `draw` shows the open step's scene if it has one, and `draw --list` names all scenes. In a drill it counts as a hint.",
                "画出集群当前的样子。只输入 `draw` 显示当前步骤的图（如果有），`draw --list` 列出所有的图。在练习中它算作一次提示。"),
            example: "draw cluster"),
        HelpEntry(
            "trace [KIND/NAME | on | off]", .cluster, in: [.lab, .freePlay],
            Phrase("follow your last request", "跟踪上一个请求"),
            Phrase(
                "Shows the path of your last request through the API server. With an object, such as pod/web, it shows your last write to that object.",
                "显示上一个请求在 API 服务器中经过的各个阶段。后面跟一个对象（如 pod/web）时，显示你对它的上一次写入。"),
            example: "kubectl get nodes; trace"),
        HelpEntry(
            "traffic [service/NAME[:PORT] [-n NAMESPACE] | reset | stop]", .cluster,
            in: [.lab, .freePlay], Phrase("send steady requests", "持续发送请求"),
            Phrase(
                "Sends ten requests a second to a Service until `traffic stop`. Plain `traffic` shows which pod has answered when, and why requests have failed. `traffic reset` counts afresh.",
                "每秒向 Service 发送十个请求，直到输入 `traffic stop`。只输入 `traffic` 显示哪个 Pod 在何时应答，以及请求失败的原因。`traffic reset` 重新计数。"
            ), example: "traffic service/web"),
        HelpEntry(
            "clock [advance TIME | pace instant|real|step]", .cluster,
            in: [.lab, .drill, .exam, .freePlay], Phrase("see the time, skip ahead", "查看时间，或快进"),
            Phrase(
                "Shows the cluster's time. `clock advance` skips ahead. With pace `instant`, waiting takes none of your time; with `real`, the cluster follows your clock; with `step`, reconciles wait for `step`.",
                "显示集群时间。`clock advance` 向前快进。节奏为 `instant` 时等待不占用你的时间；为 `real` 时集群跟随你的时钟；为 `step` 时调谐要等你输入 `step`。"
            ), example: "clock advance 5m"),
        HelpEntry(
            "step [N | NAME [hear KIND | FAULT] | --list]", .cluster, in: [],
            Phrase("one reconcile, or one move", "执行一次调谐，或走一步"),
            Phrase(
                "After `clock pace step`, runs the next reconcile, or the next N. `step NAME` moves one component: it sends the write that it has ready, and stops before the next. With `hear KIND` its cache gets the oldest event of that kind, and with `crash` it starts again. Its write can fail: `refuse` refuses the write, `lose` loses the answer, and `drop` loses the request. `expire KIND` replaces the events on their way by a new list. `step --list` shows the possible moves. In a puzzle, `step --replay` begins again and plays the last order: with a number only so many moves, and with `--safe` with the safeguard.",
                "在 `clock pace step` 之后，执行下一次（或接下来 N 次）调谐。`step NAME` 让一个组件走一步：它发出已准备好的写入，并停在下一次写入之前。加上 `hear KIND`，它的缓存收到该类对象最早的事件；加上 `crash`，它重新启动。写入也可以失败：`refuse` 拒绝写入，`lose` 丢失响应，`drop` 丢失请求。`expire KIND` 用一次新的列出取代在途的事件。`step --list` 列出可走的步。在谜题中，`step --replay` 重新开始并重放上一种顺序：加上数字则只走这么多步，加上 `--safe` 则恢复保护措施。"
            ),
            example: "clock pace step; kubectl create deploy web --image=nginx; step"),
        HelpEntry(
            "race NAME... [--without SAFEGUARD] [--elect]", .cluster, in: [],
            Phrase("decide who acts next", "决定下一个由谁行动"),
            Phrase(
                "Begins a race: the named components act only on your moves (`step NAME`), and the clock stops. NAME-2 is a second instance, and with `--elect` only the holder of a Lease works. `draw loop` shows what each one believes. `race --list` shows the names and safeguards, and `race --end` ends the race. `race FILE` begins a puzzle, or begins it again, and `race --hint` names the next move of its solution. `race FILE --hunt` searches the puzzle for a bug of your own controller.",
                "开始一场竞态：指定的组件只在你走棋（`step NAME`）时行动，时钟停止。NAME-2 是第二个实例；加上 `--elect` 后只有持有 Lease 的实例工作。`draw loop` 显示每个组件眼中的状态。`race --list` 列出名称和保护措施，`race --end` 结束竞态。`race FILE` 开始（或重新开始）一道谜题，`race --hint` 给出解法的下一步。`race FILE --hunt` 在谜题中寻找你自己的控制器的缺陷。"
            ), example: "race replicaset --without expectations,own-writes"),
        HelpEntry(
            "terminal [NAME]", .cluster, in: [.lab, .drill, .exam, .freePlay],
            Phrase("go to another terminal", "切换到另一个终端"),
            Phrase(
                "Goes to the terminal of that name, and opens it if it is new. Plain `terminal` goes back to the first one.",
                "切换到该名称的终端；如果它还不存在，就新开一个。只输入 `terminal` 回到第一个终端。"), example: "terminal bob"),
        HelpEntry(
            "images [NAME | add NAME [--like IMAGE]]", .cluster, in: [.freePlay],
            Phrase("what pods can run", "Pod 可用的镜像"),
            Phrase(
                "Lists the images that pods can run; with a name, the tags of one. `images add` makes a name of your own act like a known image. Without `--like` it is a stand-in for your application: it answers on the ports of its pod and of `--port`, listens after `--start 2s`, and on SIGTERM does as `--on-sigterm finish`, `exit` or `ignore` says.",
                "列出 Pod 可用的镜像；带名称时显示该镜像的标签。`images add` 让你自己的名称像某个已知镜像一样运行。不带 `--like` 时，它是你的应用的替身：在 Pod 声明的端口和 `--port` 上应答，经过 `--start 2s` 后开始监听，收到 SIGTERM 时按 `--on-sigterm finish`、`exit` 或 `ignore` 行事。"
            ),
            example: "images add shop:1.0 --port 8080"),
        HelpEntry(
            "addons [NAME]", .cluster, in: [.freePlay],
            Phrase("Ingress, storage, metrics", "Ingress、存储、监控"),
            Phrase(
                "Lists the add-ons. With a name, it saves that add-on's manifest, for `kubectl apply -f`.",
                "列出附加组件。带名称时保存该组件的清单，供 `kubectl apply -f` 使用。"),
            example: "addons metrics-server"),
        HelpEntry(
            "controller [NAME FILE|--builtin|--input]", .cluster, in: [],
            Phrase("run your own controller", "运行你自己的控制器"),
            Phrase(
                "Makes your program the `scheduler`, or the controller of a kind such as `replicaset`, until `--builtin`. For a kind of your own, `--watch KIND,...` fills its cache. In each sync it reads one JSON document and prints its writes. Plain `controller` shows its last answer, and `--input` what it has read. Labs 49 and 52 teach it.",
                "让你的程序担任 `scheduler`，或者某种对象（例如 `replicaset`）的控制器，直到你输入 `--builtin`。对于你自己的类型，用 `--watch KIND,...` 指定缓存的内容。每次同步时，它读取一份 JSON 文档并打印要执行的写入。只输入 `controller` 显示它上一次的回答，`--input` 显示它读到的内容。实验 49 和 52 讲解它的用法。"
            ), example: "controller replicaset replicaset.sh"),
        HelpEntry(
            "disturb watches|conflict|delay|lose KIND", .cluster, in: [],
            Phrase("test your controller", "考验你的控制器"),
            Phrase(
                "Tests how a controller of your own recovers. `watches KIND` cuts the watches, and `conflict KIND/NAME` causes a conflict. For a client outside, `delay KIND 2s` makes its events late, and `lose KIND` loses the answer to its next write.",
                "检验你自己的控制器如何恢复。`watches KIND` 切断监听，`conflict KIND/NAME` 制造一次冲突。对于外部客户端，`delay KIND 2s` 让事件晚到，`lose KIND` 让它收不到下一次写入的响应。"
            ), example: "disturb watches pods"),
        HelpEntry(
            "vi FILE", .cluster, in: [.lab, .exam],
            Phrase("edit a file; also nano", "编辑文件；也可用 nano"),
            Phrase(
                "Edits a file of the machine that you are on. In vi, `i` starts writing, Esc ends it, and `:wq` saves and leaves. `nano FILE` is simpler.",
                "编辑当前机器上的文件。在 vi 中，`i` 开始输入，Esc 结束输入，`:wq` 保存并离开。`nano FILE` 更简单。"),
            example: "vi pod.yaml"),
    ]

    private static let ofMachines = [
        HelpEntry(
            "ssh MACHINE [COMMAND]", .machines, in: [.machines],
            Phrase("log in to a machine", "登录机器"),
            Phrase(
                "Logs in to a machine, or runs one command there. `power` lists the machines, and `exit` brings you back.",
                "登录一台机器，或在那里执行一条命令。`power` 列出所有机器，`exit` 返回。"), example: "ssh server5-node1"),
        HelpEntry(
            "power [on|off MACHINE]", .machines, in: [.machines],
            Phrase("list, switch on or off", "列出、开启或关闭机器"),
            Phrase("Lists the machines, or switches one on or off.", "列出所有机器，或开启、关闭其中一台。"),
            example: "power off server5-node1"),
        HelpEntry(
            "partition MACHINE[,MACHINE...] [GROUP...]", .machines, in: [.etcdMembers],
            Phrase("cut the network", "切断网络"),
            Phrase(
                "Cuts the network between groups of machines. Commas join the machines of one group. `partition --one-way FROM TO` cuts one direction.",
                "切断各组机器之间的网络。同一组的机器用逗号连接。`partition --one-way FROM TO` 只切断一个方向。"),
            example: "partition etcd1,etcd2 etcd3,etcd4,etcd5"),
        HelpEntry(
            "heal", .machines, in: [.etcdMembers], Phrase("repair the network", "恢复网络"),
            Phrase("Repairs all that `partition` has cut.", "恢复被 `partition` 切断的所有连接。"),
            example: "heal"),
        HelpEntry(
            "crash MEMBER", .machines, in: [.etcdMembers],
            Phrase("kill an etcd member", "终止 etcd 成员"),
            Phrase(
                "Kills a member of etcd. It needs several members, as with `kubarium --etcd-members 5`.",
                "终止一个 etcd 成员。需要有多个成员，例如 `kubarium --etcd-members 5`。"), example: "crash etcd1"),
        HelpEntry(
            "restart MEMBER", .machines, in: [.etcdMembers],
            Phrase("start that member again", "重新启动该成员"),
            Phrase("Starts a member of etcd again after `crash`.", "在 `crash` 之后重新启动 etcd 成员。"),
            example: "restart etcd1"),
        HelpEntry(
            "timeline [--svg FILE]", .machines, in: [.etcdMembers],
            Phrase("who has led etcd, and when", "etcd 各成员的变化过程"),
            Phrase(
                "Draws the history of each member, if etcd has several. `--svg` writes it as a picture.",
                "如果 etcd 有多个成员，画出每个成员的变化过程。`--svg` 把它保存为图片。"), example: "timeline"),
    ]

    private static let ofWork = [
        HelpEntry(
            "labs [WORD]", .work, in: [.lab, .freePlay], Phrase("list the labs", "列出所有实验"),
            Phrase(
                "Lists the labs, and which of them you have done. With a word, it lists only the labs that mention it.",
                "列出所有实验及完成情况。后面跟一个词时，只列出提到它的实验。"),
            example: "labs"),
        HelpEntry(
            "lab N", .work, in: [.lab, .freePlay], Phrase("open a lab", "打开实验"),
            Phrase(
                "Opens a lab on a fresh cluster. `exit` brings your own cluster back.",
                "在新集群上打开实验。`exit` 回到你自己的集群。"), example: "lab 0"),
        HelpEntry(
            "next", .work, in: [.lab, .drill, .exam], Phrase("open the next one", "打开下一个"),
            Phrase("Opens the next lab, drill, or task of an exam.", "打开下一个实验、练习或考试题目。"),
            example: "next"),
        HelpEntry(
            "drill [TOPIC] [--level 1|2|3] [--build] [--list]", .work, in: [.drill, .freePlay],
            Phrase("repair a broken cluster", "修复出故障的集群"),
            Phrase(
                "Opens a broken cluster for you to repair. With `--build`, you get something to build. `--list` names the topics, faults and tasks.",
                "打开一个出了故障的集群供你修复。加 `--build` 得到搭建任务。`--list` 列出主题、故障和任务。"),
            example: "drill --level 2"),
        HelpEntry(
            "exam [--mock cka|ckad | N | flag | end | new]", .work, in: [.exam, .freePlay],
            Phrase("tasks against the clock", "限时考试"),
            Phrase(
                "Begins an exam: tasks against the clock, without hints. `--mock` gives no verdict until the end, and `--for` allows `check`. During one, `exam` lists the tasks, `exam 3` goes to task 3, `exam flag` marks a task, and `exam end` gives the report. After it, `exam 3` reviews task 3.",
                "开始考试：限时完成任务，没有提示。`--mock` 在结束前不给出评判，`--for` 允许使用 `check`。考试中，`exam` 列出题目，`exam 3` 转到第 3 题，`exam flag` 标记题目，`exam end` 结束并给出报告。考试后，`exam 3` 回顾第 3 题。"
            ),
            example: "exam --mock cka"),
        HelpEntry(
            "progress [--missed | --for cka | --for ckad]", .work, in: [.drill, .freePlay],
            Phrase("your points so far", "目前的得分"),
            Phrase(
                "Says what to do next, and lists your labs, steps and points. `--missed` repeats the questions that you have answered wrongly. With `--for`, it shows the competencies of that exam.",
                "说明接下来做什么，并列出你的实验、步骤和得分。加 `--missed` 复习答错的问题。加 `--for` 显示该考试的各项能力。"),
            example: "progress --for cka"),
        HelpEntry(
            "submit [N] [FILE]", .work, in: [.lab], Phrase("hand in your work", "提交作业"),
            Phrase(
                "Writes the proof of your best attempt into the workspace or the current folder, or hands it in to your class. `submit FILE.txt` writes the console text, with the proof at its end. Outside a workspace, Kubarium chooses the file's name. `--name`, `--attempt` and `--seed` work as with `kubarium submit`.",
                "把你最好一次尝试的证明写入工作目录或当前目录；在课堂中则直接提交。`submit 文件.txt` 写入控制台文本，证明附在末尾。没有工作目录时，文件名由 Kubarium 决定。`--name`、`--attempt` 和 `--seed` 的用法与 `kubarium submit` 相同。"
            ), example: "submit"),
        HelpEntry(
            "save FILE", .work, in: [], Phrase("write a proof", "保存证明"),
            Phrase(
                "Writes a proof of this session into the workspace folder. `save -` prints it.",
                "把本次会话的证明写入工作目录。`save -` 直接显示它。"), example: "save proof.txt"),
        HelpEntry(
            "exit", .work, in: [.drill, .exam, .freePlay],
            Phrase("leave; also Ctrl-D", "离开；也可按 Ctrl-D"),
            Phrase(
                "Leaves the shell that you are in. In the last one, it leaves the lab or quits Kubarium.",
                "离开当前 shell。在最后一个 shell 中，它离开实验或退出 Kubarium。"), example: "exit"),
        HelpEntry(
            "help [WORD | --all]", .work, in: [], Phrase("list or explain words", "列出或解释命令"),
            Phrase(
                "Lists the words that apply here. `help WORD` explains one of them, or a Kubernetes term such as informer. `--all` lists every word.",
                "列出此处适用的命令。后面跟命令名或 Kubernetes 术语（如 informer）时，给出它的解释。`--all` 列出所有命令。"),
            example: "help why"),
    ]
}
