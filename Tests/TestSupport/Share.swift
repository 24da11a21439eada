import Foundation

extension Array {
    /// The cases of a test that this process runs: all, unless `Tests/long.txt` divides the test among processes.
    ///
    /// For example, `KUBARIUM_SHARE=2/4` selects every fourth case, starting with the second.
    package var share: [Element] {
        let text = ProcessInfo.processInfo.environment["KUBARIUM_SHARE"] ?? ""
        let numbers = text.split(separator: "/").compactMap { Int($0) }
        guard numbers.count == 2 else { return self }
        return stride(from: numbers[0] - 1, to: count, by: numbers[1]).map { self[$0] }
    }
}
