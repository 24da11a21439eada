import Machine
import Simulation

/// The families of programs, each with its names.
extension StandardPrograms {
    static let text: [(String, any Program)] =
        [
            ("cat", CatProgram()), ("head", HeadProgram()), ("tail", TailProgram()),
            ("grep", GrepProgram()), ("egrep", GrepProgram()), ("fgrep", GrepProgram()),
            ("sort", SortProgram()), ("sed", SedProgram()), ("expr", ExprProgram()),
            ("xargs", XargsProgram()), ("awk", AwkProgram()), ("vi", ViProgram()),
            ("diff", DiffProgram()), ("cmp", DiffProgram.cmp),
            ("seq", NumberPrograms.seq), ("bc", BcProgram()),
        ] + LinePrograms.all + FieldPrograms.all + EncodingPrograms.all

    static let fileTools: [(String, any Program)] =
        [
            ("ls", LsProgram()), ("cp", CopyProgram(moves: false)),
            ("mv", CopyProgram(moves: true)),
            ("install", CopyProgram.install), ("find", FindProgram()), ("dd", DiskDumpProgram()),
            ("tar", TarProgram()),
            ("gzip", GzipProgram()),
            ("gunzip", GzipProgram()), ("zcat", GzipProgram()),
        ] + FilePrograms.all + PathPrograms.all

    static let system: [(String, any Program)] =
        BasicPrograms.all + [
            ("env", EnvProgram()), ("printenv", PrintenvProgram()), ("sleep", SleepProgram()),
            ("date", DateProgram()), ("hostname", HostnameProgram()), ("id", IDProgram()),
            ("uname", UnameProgram()), ("sysctl", KernelPrograms.sysctl),
            ("nsenter", NamespaceEntryProgram()), ("watch", WatchProgram()),
        ] + ProcessPrograms.all + HostPrograms.all
        + AccountProgram.names.map { ($0, AccountProgram()) }
}

extension StandardPrograms {
    static let network: [(String, any Program)] =
        [
            ("curl", CurlProgram()), ("wget", WgetProgram()), ("nslookup", NslookupProgram()),
            ("dig", DigProgram()), ("getent", SmallProgram("hosts [NAME]...", GetentProgram.run)),
            ("httpd", FileServerProgram()),
        ] + NetworkPrograms.all

    /// The programs that hosts have in addition to BusyBox. Containers can install these programs.
    static let tools: [(String, any Program)] =
        [
            ("tree", TreeProgram()), ("git", GitProgram()), ("column", LayoutPrograms.column),
            ("envsubst", LayoutPrograms.envsubst), ("join", FieldPrograms.join),
            ("numfmt", NumberPrograms.numfmt), ("host", DigProgram.host),
        ] + HostPrograms.more + KernelPrograms.ofHosts
        + PackageManager.names.map { ($0, PackageManager()) }
        + AptHelper.names.map { ($0, AptHelper()) }

    /// The main programs of particular images; hosts do not have them.
    static let ofImages: [(String, any Program)] =
        [
            ("pause", PauseProgram()), ("nginx", SiteProgram.nginx), ("apache", SiteProgram.apache),
            ("agnhost", AgnhostProgram()), ("cgi-server", CGIServer()),
            ("hosts-dns", HostsNameServer()),
            ("nslookup-1.28", NslookupProgram(stopsAtFirst: true)),
            ("nnp", SmallProgram(IDProgram.effectiveUser)),
        ] + TutorialPrograms.all
}
