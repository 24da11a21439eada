import Foundation
import PageData
import TestSupport
import Testing

@testable import PageBridge

@Suite("The page's messages", .contained)
struct PageMessageTests {
    private let folder = BuiltProgram.root + "/page"

    private func names(of type: String) throws -> Set<String> {
        let text = try String(contentsOfFile: folder + "/messages.d.ts", encoding: .utf8)
        let body = try #require(
            text.components(separatedBy: "export type \(type) = {").dropFirst().first)
        let members = body.components(separatedBy: "\n};")[0]
        return Set(members.matches(of: /\n  "?([\w-]+)"?:/).map { String($0.1) })
    }

    @Test("Swift and JavaScript have the same types in both directions")
    func sameTypes() throws {
        #expect(try names(of: "Incoming") == Set(ToPage.allCases.map(\.rawValue)))
        #expect(try names(of: "Outgoing") == Set(FromPage.allCases.map(\.rawValue)))
    }

    @Test("the page's scripts, including untyped ones, send only message types that Swift knows")
    func sentTypes() {
        var sent: Set<String> = []
        for (path, text) in PageFolder.read(in: BuiltProgram.root) where path.hasSuffix(".js") {
            sent.formUnion(text.matches(of: /\.send\("([\w-]+)"/).map { String($0.1) })
        }
        #expect(sent.count > 25 && sent.filter { FromPage(rawValue: $0) == nil } == [])
    }
}
