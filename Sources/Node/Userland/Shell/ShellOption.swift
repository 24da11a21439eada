/// The options of `set -o` and `shopt`, under bash's names.
enum ShellOption: String, CaseIterable, Sendable {
    case allexport, braceexpand, errexit, errtrace, histexpand, noclobber, noexec, noglob, nounset,
        pipefail, xtrace
    case dotglob, extglob, failglob, globstar, nocaseglob, nocasematch, nullglob
    case expandAliases = "expand_aliases", inheritErrexit = "inherit_errexit"

    /// The option letters, in the order in which `$-` lists them.
    static let letters: KeyValuePairs<Character, ShellOption> = [
        "a": .allexport, "e": .errexit, "f": .noglob, "n": .noexec, "u": .nounset, "x": .xtrace,
        "B": .braceexpand, "C": .noclobber, "E": .errtrace, "H": .histexpand,
    ]
    static let ofSet = Array(allCases.prefix { $0 != .dotglob })
    static let ofShopt = Array(allCases.dropFirst(ofSet.count))

    /// Options that are accepted and ignored: they are always on, or have no visible effect.
    static let settled =
        "h m hashall monitor history emacs interactive-comments checkwinsize cmdhist histappend progcomp promptvars"
        .split(separator: " ")
    /// The bash options that are not supported.
    static let missing = """
        b k p t v P T functrace ignoreeof keyword nolog notify onecmd physical posix privileged verbose vi assoc_expand_once autocd cdable_vars cdspell checkhash checkjobs
        complete_fullquote direxpand dirspell execfail extdebug extquote force_fignore globasciiranges globskipdots gnu_errfmt histreedit histverify hostcomplete huponexit
        interactive_comments lastpipe lithist localvar_inherit localvar_unset login_shell mailwarn no_empty_cmd_completion noexpand_translation patsub_replacement
        progcomp_alias restricted_shell shift_verbose sourcepath varredir_close xpg_echo
        """.split(whereSeparator: \.isWhitespace)
}
