import ArgumentParser
import Labs

extension CompletionKind {
    /// The numbers of the installed labs, and `COURSE/NUMBER` for each lab of an added course.
    static var labs: Self { ofLibrary { $0.labels } }
    /// The names of the profiles that come with the labs.
    static var profiles: Self { ofLibrary { $0.profileNames } }

    private static func ofLibrary(_ words: @escaping @Sendable (LabLibrary) -> [String]) -> Self {
        .custom { _, _, _ in
            let library = try? LanguageOptions.parse([]).library()
            // Drop names with special characters, because course authors choose the names and bash would expand them.
            return (library.map(words) ?? []).filter {
                $0.allSatisfy { $0.isLetter || $0.isNumber || "-_./".contains($0) }
            }
        }
    }
}

/// Adds two completions to ArgumentParser's bash script: the default command's options, and file
/// names when no lab or profile matches.
enum BashCompletion {
    /// Appends the supplement to `message` if `message` is the completion script for bash.
    static func supplemented(_ message: String) -> String {
        message.hasPrefix("#!/bin/bash") ? message + supplement : message
    }

    private static let supplement = """


        __kubarium_with_default_command() {
            if [[ "${COMP_WORDS[1]}" = -* ]]; then
                local -a COMP_WORDS=("${COMP_WORDS[0]}" prompt "${COMP_WORDS[@]:1}")
                local -i COMP_CWORD="$((COMP_CWORD + 1))"
            fi
            _kubarium "${@}"
        }

        complete -o filenames -o default -F __kubarium_with_default_command kubarium
        """
}
