/// The descriptions of types and fields, by group; `Descriptions` reads them.
///
/// The files are in `Embedded/descriptions`, in a folder named after their group, such as `apps/v1`.
/// An unindented line holds a type and its description, an indented line a field and its
/// description. Fields listed under the type `*` apply to every type with a field of that name.
enum DescriptionData {
    static let texts: [(group: String, text: String)] = Embedded.descriptions.map {
        ($0.path.split(separator: "/").dropLast().joined(separator: "/"), $0.text)
    }
}
