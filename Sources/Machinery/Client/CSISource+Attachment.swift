package import API
import Digests

extension CSISource {
    /// The name of the VolumeAttachment for `node`. The controller creates that object, and the kubelet reads it.
    package func attachmentName(on node: String) -> String {
        "csi-" + Digest.sha256.hex(Array((handle + driver + node).utf8))
    }
}
