import Machine
import TestSupport
import Testing

@Suite("Environment", .contained)
struct EnvironmentTests {
    @Test(
        "variables keep their order and values when others are set and removed",
        arguments: [10, 65, 200])
    func order(count: Int) {
        var environment = Environment((0..<count).map { ("V\($0)", "\($0)") })
        environment["V0"] = nil
        environment["V1"] = "again"
        environment["V0"] = "last"
        let expected =
            [("V1", "again")] + (2..<count).map { ("V\($0)", "\($0)") } + [("V0", "last")]
        #expect(environment.names == expected.map(\.0))
        #expect(expected.allSatisfy { environment[$0] == $1 })
        #expect(environment["V"] == nil)
    }
}
