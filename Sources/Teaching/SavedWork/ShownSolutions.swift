import Encoding
package import UserFiles

/// The list of teacher-written labs whose solutions the class may see. The class's server writes
/// the list into the class's folder, and the learners' sessions read the list there.
package struct ShownSolutions {
    private static let file = "shown-solutions.txt"
    private let folder: PrivateFolder

    package init(classFolder path: String) { folder = PrivateFolder(path) }

    /// - Parameter store: The store of a seat, which is `learners/NAME` in the class's folder.
    package init(ofSeat store: ProgressStore) {
        self.init(
            classFolder: store.folder.path.parts(between: "/").dropLast(2).joined(separator: "/"))
    }

    /// The names of the labs whose solutions are visible.
    package var labs: [String] {
        TextFile.lossyText((try? folder.read(Self.file)) ?? []).parts(
            between: "\n", omittingEmpty: true)
    }

    /// Shows or withholds the solutions of the lab called `name`.
    package func set(_ name: String, isShown: Bool) throws(FileProblem) {
        let names = labs.filter { $0 != name } + (isShown ? [name] : [])
        try folder.write(Array(names.map { $0 + "\n" }.joined().utf8), to: Self.file)
    }
}
