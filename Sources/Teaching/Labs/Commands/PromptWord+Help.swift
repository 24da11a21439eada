/// One row of `help`: what to type, and what it does in both languages.
private struct HelpLine {
    let typed: String
    let english: String
    let chinese: String

    init(_ typed: String, _ english: String, _ chinese: String) {
        self.typed = typed
        self.english = english
        self.chinese = chinese
    }
}

extension PromptWord {
    /// The word's rows in `help`.
    fileprivate var help: [HelpLine] {
        switch self {
        case .labs: [HelpLine("labs", "the labs, and which are done", "列出所有实验及完成情况")]
        case .lab:
            [
                HelpLine(
                    "lab N", "open lab N on a fresh cluster; exit brings yours back",
                    "在新集群上打开实验 N；exit 回到你自己的集群")
            ]
        case .next: [HelpLine("next", "open the next lab", "打开下一个实验")]
        case .drill:
            [
                HelpLine(
                    "drill [TOPIC]",
                    "a broken cluster to repair; --level 1|2|3; --list names the faults",
                    "修复一个出了故障的集群；--level 1|2|3；--list 列出所有故障"),
                HelpLine(
                    "drill --build",
                    "something to build, judged by what it does; --list names the tasks",
                    "搭建任务，按实际效果评判；--list 列出所有任务"),
            ]
        case .exam:
            [
                HelpLine(
                    "exam", "drills against the clock, without hints; --for cka or --for ckad",
                    "限时考试，没有提示；--for cka 或 --for ckad")
            ]
        case .task: [HelpLine("task", "show again what to do now", "再次显示当前任务")]
        case .check: [HelpLine("check", "what is missing from the open step", "当前步骤还缺少什么")]
        case .hint:
            [
                HelpLine(
                    "hint", "a hint for the open step; again, a clearer one", "当前步骤的提示；再次输入得到更具体的提示"
                )
            ]
        case .answer:
            [
                HelpLine(
                    "answer VALUE", "answer the open question; answer alone shows it",
                    "回答当前的问题；只输入 answer 则再次显示问题")
            ]
        case .optional:
            [
                HelpLine(
                    "optional", "after a lab's end: its further steps, without points",
                    "实验结束后：开始不计分的选做步骤")
            ]
        case .solution:
            [
                HelpLine(
                    "solution", "what to type in the open step; it earns no points then",
                    "显示当前步骤的参考解答；该步骤不再计分")
            ]
        case .skip:
            [
                HelpLine(
                    "skip", "do the open step for me; it earns no points then", "代为完成当前步骤；该步骤不计分")
            ]
        case .undo:
            [
                HelpLine(
                    "undo",
                    "take back the last command that changed something; again, the one before",
                    "撤销上一条造成改动的命令（包括集群状态）；可重复使用")
            ]
        case .reset:
            [
                HelpLine(
                    "reset", "back to the start of the step; reset lab: of the lab",
                    "回到步骤开始；reset lab 回到实验开始"),
                HelpLine(
                    "reset cluster", "outside a lab: back to a fresh cluster", "在实验之外：回到全新的集群"),
            ]
        case .progress:
            [
                HelpLine(
                    "progress", "labs, steps and points; --for cka shows competencies",
                    "实验，步骤和得分；--for cka 显示各项能力")
            ]
        case .submit:
            [
                HelpLine(
                    "submit [N]",
                    "in a class: hand in your best attempt; elsewhere: how to hand in",
                    "在课堂中：提交最好的一次尝试；其他情况：说明如何提交")
            ]
        case .save:
            [
                HelpLine(
                    "save FILE",
                    "write a proof of this session into the workspace folder; save - prints it",
                    "把本次会话的证明写入工作目录；save - 直接显示")
            ]
        case .images:
            [
                HelpLine(
                    "images", "what pods can run; images redis for the tags of one",
                    "列出 pod 可用的镜像；images redis 显示其标签"),
                HelpLine(
                    "images add", "NAME --like nginx makes any name an image",
                    "NAME --like nginx 让任意名称成为镜像"),
            ]
        case .help, .start, .tutorial: []
        }
    }
}

extension Texts {
    /// The column at which the descriptions of `help` begin.
    private static let helpColumn = 18

    /// What `help` shows: the words in the order of their cases, and then the master's own programs.
    package var help: String {
        let words = PromptWord.allCases.filter { $0 != .images }.flatMap(\.help)
        let rows = (words + Self.clusterHelp + PromptWord.images.help + Self.shellHelp).map {
            let gap = String(repeating: " ", count: max(2, Self.helpColumn - $0.typed.count))
            return $0.typed + gap + pick($0.english, $0.chinese) + "\n"
        }
        let rest = pick(
            "Everything else runs on the master: kubectl, etcdctl, curl, and a shell with its tools.",
            "其余都是主节点自己的命令：kubectl、etcdctl、curl，以及 shell 和常用工具。")
        return rows.joined() + rest + "\n"
    }

    private static let clusterHelp = [
        HelpLine(
            "clock", "the cluster's time; clock pace instant|real|step; clock advance 1h",
            "集群时间；clock pace instant|real|step；clock advance 1h"),
        HelpLine(
            "why KIND/NAME", "what led to an object's state, and the cause of its trouble",
            "对象当前状态的来龙去脉，以及故障的原因"),
        HelpLine("why", "why your last request or connection has failed", "上一个失败的请求或连接为何失败"),
        HelpLine(
            "trace", "the way of your last request through the API server", "上一个请求在 API 服务器中经过的各个环节"
        ),
        HelpLine(
            "draw [SCENE]", "a picture of the live cluster; draw --list names the scenes",
            "画出集群当前的样子；draw --list 列出所有的图"),
        HelpLine(
            "step [N]", "after clock pace step: run the next reconcile and show it",
            "在 clock pace step 之后：执行并显示下一次调谐"), HelpLine("ssh MACHINE", "log in to a node", "登录节点"),
        HelpLine(
            "power", "the machines; power off|on MACHINE switches one",
            "列出机器；power off|on MACHINE 关闭或开启一台"),
        HelpLine(
            "addons [NAME]", "Ingress, storage, monitoring: list them, or save a manifest",
            "Ingress、存储、监控等附加组件：列出它们，或保存一份清单"),
        HelpLine(
            "disturb", "try a controller: disturb watches KIND; disturb conflict KIND/NAME",
            "考验控制器：disturb watches KIND；disturb conflict KIND/NAME"),
        HelpLine(
            "partition A,B C", "cut the network between groups of machines; heal joins it again",
            "切断各组机器之间的网络；heal 恢复网络"),
        HelpLine(
            "crash M", "kill etcd member M; restart M starts it (kubarium --etcd-members 5)",
            "终止 etcd 成员 M；restart M 重新启动（kubarium --etcd-members 5）"),
        HelpLine(
            "timeline", "the history of each etcd member; timeline --svg FILE as a picture",
            "etcd 各成员的变化过程；timeline --svg FILE 输出为图片"),
    ]

    private static let shellHelp = [
        HelpLine(
            "terminal NAME", "go to another terminal; without NAME, back to the first",
            "切换到另一个终端；不带 NAME 时回到第一个"),
        HelpLine("vi FILE", "edit a file on the master", "编辑主节点上的文件"),
        HelpLine(
            "exit, Ctrl-D", "leave a shell; in the last one, quit Kubarium",
            "离开当前 shell，最后退出 Kubarium"),
    ]
}
