/// A registry or a runtime, as a place whose images outlive a reboot.
package protocol ImageStore: Sendable {
    /// The images that were put there, by the names under which they are found.
    var storedImages: [ImageReference: Image] { get }
    /// Grows with each change of `storedImages`.
    var imageChangeCount: Int { get }
    /// Adds an image, or replaces the one of that name.
    func store(_ image: Image, under name: ImageReference)
}
