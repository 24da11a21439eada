/// A registry or a container runtime whose images are preserved across a reboot.
package protocol ImageStore: Sendable {
    /// The images that were stored, by name.
    var storedImages: [ImageReference: Image] { get }
    /// A counter that increases with each change of `storedImages`.
    var imageChangeCount: Int { get }
    /// Adds an image, or replaces the one of that name.
    func store(_ image: Image, under name: ImageReference)
}
