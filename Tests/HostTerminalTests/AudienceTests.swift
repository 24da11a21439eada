import HostTerminal
import TestSupport
import Testing

@Suite("Audience", .contained)
struct AudienceTests {
    @Test("each side gets its own part of the output, wherever the output is cut")
    func split() {
        var output = Array("a\u{1B}[K\u{1B}".utf8)
        output += Audience.learner.mark + "secret".utf8
        output += Audience.watchers.mark + "substitute".utf8
        output += Audience.all.mark + "\u{1B}]7770;two\u{7}z".utf8
        for cut in output.indices {
            var splitter = AudienceSplitter()
            let first = splitter.split(output[..<cut])
            let second = splitter.split(output[cut...])
            let learner = String(decoding: first.learner + second.learner, as: UTF8.self)
            let watchers = String(decoding: first.watchers + second.watchers, as: UTF8.self)
            #expect(learner == "a\u{1B}[K\u{1B}secret\u{1B}]7770;two\u{7}z")
            #expect(watchers == "a\u{1B}[K\u{1B}substitute\u{1B}]7770;two\u{7}z")
        }
    }
}
