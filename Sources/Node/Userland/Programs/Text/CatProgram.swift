import Machine
import Simulation

/// `cat`: prints files one after another.
struct CatProgram: Applet {
    static let usage = "[-nbvteA] [FILE]..."

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "n,number b,number-nonblank s,squeeze-blank A,show-all E,show-ends T,show-tabs v,show-nonprinting e t u"
        )
        var printer = LinePrinter(options)
        return try await call.forEach(options.operands.isEmpty ? ["-"] : options.operands) { name in
            let source = try call.open(name)
            try await call.writeOrSpin(
                into: call.process.output, isEndless: source is EndlessSource
            ) {
                while let bytes = try await source.read(upTo: 65_536) {
                    try await call.write(options.given.isEmpty ? bytes : printer.render(bytes))
                    // Flush, so that input from a terminal or a pipe appears at once.
                    try await call.flush()
                }
            }
        }
    }

    /// Adds line numbers, and makes invisible characters visible.
    private struct LinePrinter {
        let numbers, skipsBlank, squeezes, showsEnds, showsTabs, showsControl: Bool
        var line = 1
        /// The number of consecutive newlines. The start of the input counts as one.
        var newlines = 1

        init(_ options: Options) {
            numbers = options.has("n") || options.has("b")
            skipsBlank = options.has("b")
            squeezes = options.has("s")
            showsEnds = options.last(of: "e", "E", "A") != nil
            showsTabs = options.last(of: "t", "T", "A") != nil
            showsControl = options.last(of: "v", "e", "t", "A") != nil
        }

        mutating func render(_ bytes: [UInt8]) -> [UInt8] {
            var result: [UInt8] = []
            for byte in bytes where !squeezes || newlines < 2 || byte != .newline {
                if newlines > 0, numbers, !(skipsBlank && byte == .newline) {
                    result += (String(line).rightAligned(6) + "\t").utf8
                    line += 1
                }
                newlines = byte == .newline ? newlines + 1 : 0
                switch byte {
                case .newline: result += showsEnds ? [.dollar, byte] : [byte]
                case .tab: result += showsTabs ? "^I".bytes : [byte]
                case _ where showsControl:
                    result +=
                        (byte >= 128 ? "M-".bytes : [])
                        + ((byte & 127).isPrintable
                            ? [byte & 127] : [UInt8(ascii: "^"), byte & 127 ^ 64])
                default: result.append(byte)
                }
            }
            return result
        }
    }
}
