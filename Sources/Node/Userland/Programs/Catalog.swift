import Machine
import Simulation

/// The families of programs, each with its names.
extension StandardPrograms {
    static let text: [(String, any Program)] =
        [
            ("cat", CatProgram()), ("head", HeadProgram()), ("tail", TailProgram()),
            ("grep", GrepProgram()), ("egrep", GrepProgram()), ("fgrep", GrepProgram()),
            ("sort", SortProgram()), ("sed", SedProgram()), ("expr", ExprProgram()),
            ("xargs", XargsProgram()), ("awk", AwkProgram()),
        ] + SmallTextPrograms.all + EncodingPrograms.all

    static let fileTools: [(String, any Program)] =
        [
            ("ls", LsProgram()), ("cp", CopyProgram(moves: false)),
            ("mv", CopyProgram(moves: true)),
            ("find", FindProgram()), ("dd", DiskDumpProgram()), ("tar", TarProgram()),
            ("gzip", GzipProgram()),
            ("gunzip", GzipProgram()), ("zcat", GzipProgram()),
        ] + FilePrograms.all + PathPrograms.all

    static let system: [(String, any Program)] =
        BasicPrograms.all + [
            ("env", EnvProgram()), ("printenv", PrintenvProgram()), ("sleep", SleepProgram()),
            ("date", DateProgram()), ("hostname", HostnameProgram()), ("id", IDProgram()),
            ("uname", UnameProgram()), ("sysctl", SysctlProgram()),
            ("nsenter", NamespaceEntryProgram()), ("watch", WatchProgram()),
        ] + ProcessPrograms.all + HostPrograms.all
}

extension StandardPrograms {
    static let network: [(String, any Program)] =
        [
            ("curl", CurlProgram()), ("wget", WgetProgram()), ("nslookup", NslookupProgram()),
            ("dig", DigProgram()), ("getent", SmallProgram("hosts NAME...", NameResolver.getent)),
            ("httpd", FileServerProgram()),
        ] + NetworkPrograms.all

    /// The main programs of particular images; hosts do not have them.
    static let ofImages: [(String, any Program)] =
        [
            ("pause", PauseProgram()), ("nginx", SiteProgram.nginx), ("apache", SiteProgram.apache),
            ("agnhost", AgnhostProgram()), ("hosts-dns", HostsNameServer()),
            ("nnp", SmallProgram(IDProgram.effectiveUser)),
        ] + TutorialPrograms.all
}
