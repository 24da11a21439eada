import Machine
import Simulation

extension StandardPrograms {
    /// Declares each program's `ProgramKind`. The default is `.acts`, for a program that may read and change anything.
    static func declareKinds(in catalog: inout ProgramCatalog) {
        catalog.declare(.text, text.map(\.0))
        catalog.declare(
            .text,
            [
                "[", "basename", "column", "cp", "dirname", "echo", "false", "printf", "test",
                "true", "yes", "install", "join", "numfmt", "tput",
            ])
        catalog.declare(.waits, ["sleep"])
        catalog.declare(.selects, ["grep", "egrep", "fgrep"])
        catalog.declare(.launches, ["sh", "ash", "bash", "xargs", "timeout", "sudo", "watch"])
        catalog.declare(
            .looks,
            [
                "clear", "date", "df", "dig", "du", "env", "find", "free", "getent", "id", "ls",
                "man", "netstat", "nslookup", "pgrep", "pidof", "printenv", "ps", "pwd",
                "readlink", "realpath", "ss", "stat", "top", "tree", "uname", "uptime", "which",
                "whoami", "host", "lsmod", "lsb_release",
            ])
    }
}
