import Labs
import Encoding

/// A script that tests a lab. It lists the lines that a learner might type, including mistakes, and
/// what Kubarium must do in response.
///
/// ```
/// == looks around first
/// kubectl get nodes
/// kubectl apply -f dow.yaml
/// solve
///
/// == the name of the file is wrong
/// kubectl create -f down.yaml
/// ?? there is no file
/// kubectl create -f dow.yaml
/// solve
/// ```
/// `solve` types the solutions of all open steps, and `solve STEP` stops before STEP. `?? TEXT` requires that
/// Kubarium has printed TEXT since the last command. A route that begins with `lab` must open the lab with
/// that command, in an already used session. Every route must end with the lab done.
///
/// If the lab asks for `answer VALUE` after a long output and the route's next line is something else, the
/// value is entered automatically.
///
/// `!! STEP` follows an almost correct attempt, and requires that STEP is still open half a minute
/// later.
package struct LearnerRoute: Sendable {
    package let name: String
    package private(set) var lines: [String] = []

    /// Parses a file of route scripts. Returns nil unless the first line, apart from comments and
    /// empty lines, is a title such as `== looks around first`.
    package static func parse(_ text: String) -> [LearnerRoute]? {
        var routes: [LearnerRoute] = []
        for line in TextFile.lines(text) where !line.isEmpty && !line.hasPrefix("# ") {
            if line.hasPrefix("== ") {
                routes.append(LearnerRoute(name: String(line.dropFirst(3))))
            } else if routes.isEmpty {
                return nil
            } else {
                routes[routes.count - 1].lines.append(String(line))
            }
        }
        return routes.isEmpty ? nil : routes
    }
}

extension LearnerRoute {
    /// Whether the script's first command is `lab N` or `labs`. Such a script must start in a
    /// session in which no lab is open.
    var opensLabItself: Bool { lines.first?.hasPrefix("lab") == true }

    /// If the script's first line is `solve STEP`, the name of that step. Otherwise nil.
    var solvesUpTo: String? {
        guard let line = lines.first, line.hasPrefix("solve ") else { return nil }
        return String(line.dropFirst("solve ".count))
    }
}
