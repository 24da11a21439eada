import Labs

extension Texts {
    package var demoKeys: String {
        pick(
            "space pause   enter next   b back   t take over   q quit",
            "空格 暂停   回车 下一条   b 后退   t 接管   q 退出")
    }
    package var presenterKeys: String {
        pick(
            "Open that address. Its keys work here, too: space next   n next command   b back a step   t own command   q quit",
            "请打开上面的地址。页面的按键在这里也有效：空格 继续   n 下一条命令   b 后退一步   t 自己输入   q 退出")
    }
    package var demoReturns: String {
        pick(
            "back in the script, with the cluster as it was before", "已回到脚本，集群恢复为之前的状态")
    }
    package var demoPaused: String { pick("paused", "已暂停") }
    package var demoWaits: String {
        pick("the step is over; space goes on", "本步骤结束；按空格继续")
    }
    package var demoTakenOver: String {
        pick(
            "the prompt is yours; resume or Ctrl-D gives it back",
            "现在由你输入；输入 resume 或按 Ctrl-D 交还")
    }
    package var demoGoesOn: String { pick("the demonstration goes on", "演示继续") }
    package var demoOver: String { pick("this was the last step", "演示结束") }
    package var demoBack: String { pick("back to here", "已回到此处") }
    package func terminalTitle(_ name: String) -> String {
        name.isEmpty ? pick("first terminal", "第一个终端") : pick("terminal \(name)", "终端 \(name)")
    }
}
