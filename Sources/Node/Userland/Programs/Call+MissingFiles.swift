import Machine
import Simulation

extension Call {
    /// This file exists only in stand-in images, and contains the image's name.
    private static let standInMark = "/usr/lib/stand-in"

    /// Notes a gap if `path` is missing here, but a real machine or image may have it.
    func noteMissing(_ path: String) {
        let place = process.resolve(path)
        func isBelow(_ directory: String) -> Bool { (place + "/").hasPrefix(directory + "/") }
        if isBelow("/proc") || isBelow("/sys") {
            return simulation.gaps.note(.standIn("the kernel's files, which lack \(place)"))
        }
        // Ignore paths in a volume or in /tmp, because the real image has no files there either.
        guard !isBelow("/tmp"), !files.mounts.contains(where: { isBelow($0.path) }),
            let image = TypedWork.apart({ files.text(Self.standInMark) })
        else { return }
        simulation.gaps.note(
            .refusal(
                "\(image) is a stand-in in Kubarium, without the files of the real image, which may have \(place)"
            ), on: process.machine.hostname)
    }
}
