package import ArgumentParser
import Cluster
import Linux
import Session
import UserFiles

/// The root command of the `kubarium` executable.
///
/// Exit codes: 0 passed, 1 failed, 2 wrong usage or a setting that cannot work.
package struct Kubarium: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "kubarium",
        abstract: "A whole simulated Kubernetes cluster, at a prompt.",
        version: "\(RecordingText.currentRelease).0.0",
        subcommands: [
            PromptCommand.self, RunCommand.self, DrillCommand.self, ExamCommand.self,
            LabsCommand.self, ProgressCommand.self,
            AttemptsCommand.self, SubmitCommand.self, RestoreCommand.self, VerifyCommand.self,
            DemoCommand.self, GradeCommand.self,
            WhatIfCommand.self,
            WebCommand.self, ClassCommand.self, CourseCommand.self, JudgeCommand.self,
            SeatCommand.self, DeckCommand.self, PictureCommand.self,
            RecordCommand.self,
            LintCommand.self, CheckCommand.self, BlessCommand.self, ServeCommand.self,
            EtcdctlSubcommand.self,
            EtcdutlSubcommand.self,
        ],
        defaultSubcommand: PromptCommand.self)

    package init() {}

    /// Runs the command line. If `server` is nil, commands that need a server are handed to `kubarium-server`.
    package static func main(server: (any ServerCommands)?) {
        ThisComputer.install(LinuxComputer())
        ServerProgram.$linked.withValue(server) { runCommandLine() }
    }

    /// The arguments, with `kubarium 3` read as `kubarium run 3`.
    private static var arguments: [String] {
        let words = Array(CommandLine.arguments.dropFirst())
        return UInt(words.first ?? "") == nil ? words : ["run"] + words
    }

    private static func runCommandLine() {
        do {
            var command = try parseAsRoot(arguments)
            do { try command.run() } catch let code as ExitCode {
                try StandardOutput.finish()
                throw code
            }
            try StandardOutput.finish()
        } catch let code as ExitCode {
            exit(withError: code)
        } catch let failure as Failure {
            StandardError.write("kubarium: \(failure.message)\n")
            exit(withError: ExitCode(failure.code))
        } catch {
            // Print help and version text to standard output, and exit with 0. Anything else is a usage error.
            let text = fullMessage(for: error)
            if exitCode(for: error) == .success {
                print(BashCompletion.supplemented(text))
                exit(withError: ExitCode.success)
            }
            StandardError.write(text + "\n")
            exit(withError: ExitCode(2))
        }
    }
}

/// An error that ends a command, with a message for the user.
package struct Failure: Error {
    package var message: String
    var code: Int32

    package init(_ message: String, code: Int32 = 2) {
        self.message = message
        self.code = code
    }
}
