import Labs
import Phrases
import Session

/// The messages of a session from a pipe.
extension Texts {
    var tookTooLong: String {
        Phrase(
            "the command did not end within ten minutes of the cluster's time; Ctrl-C ended it",
            "命令在集群时间的十分钟内没有结束，已用 Ctrl-C 结束")[language]
    }

    var workedTooMuch: String {
        Phrase(
            "the command did not end: it worked without a pause for "
                + "\(Session.Defaults.commandWork.components.seconds) seconds; Ctrl-C ended it",
            "命令没有结束：它不停地运算了 \(Session.Defaults.commandWork.components.seconds) 秒，已用 Ctrl-C 结束"
        )[language]
    }

    var showedTooMuch: String {
        Phrase(
            "the command did not end: it showed more than \(Defaults.commandOutputBytes >> 20) MB; "
                + "Ctrl-C ended it",
            "命令没有结束：它输出了超过 \(Defaults.commandOutputBytes >> 20) MB，已用 Ctrl-C 结束")[language]
    }
}
