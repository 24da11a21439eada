import ArgumentParser

/// The option of the commands at whose prompt a lab can be done for handing in.
struct StampOptions: ParsableArguments {
    @Flag(help: "Show a stamp below each step, so that a copy of the screen can be graded exactly.")
    var stamps = false
}
