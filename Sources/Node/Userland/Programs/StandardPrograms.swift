package import Machine
import Simulation

/// All built-in programs that images and hosts can refer to by name.
package enum StandardPrograms {
    /// The programs by name: what `#!program NAME` finds.
    package static var catalog: ProgramCatalog {
        var catalog = ProgramCatalog()
        for (name, program) in shells { catalog[name] = program }
        for (name, program) in applets + tools + ofImages { catalog[name] = program }
        declareKinds(in: &catalog)
        return catalog
    }

    /// The names of the programs that are installed on a host.
    package static var hostNames: [String] { (shells + applets + tools).map(\.0) }

    private static let shells: [(String, any Program)] = [
        ("sh", ShellProgram(.ash)), ("ash", ShellProgram(.ash)), ("bash", ShellProgram(.bash)),
    ]

    static let applets: [(String, any Program)] = text + fileTools + system + network
}

/// The names under which BusyBox is linked in an image.
package enum BusyboxApplets {
    /// The sorted names. An image's `/bin` has a file with `#!program NAME` for each.
    package static var names: [String] {
        var names = StandardPrograms.applets.map(\.0) + ["sh", "ash"]
        names.removeAll { notBusybox.contains($0) }
        return names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }

    /// The programs that BusyBox does not include.
    private static let notBusybox: Set<String> = ["curl", "dig", "getent", "man", "ss", "sudo"]
}
