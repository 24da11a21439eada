import Phrases
package import Session
package import UserFiles

/// Implements `--mirror` and `--online`. Looks for a file in the mirror, then on the Internet, then in the cache.
///
/// If neither option is given, this source provides no files, and explains how to enable downloads.
package struct RealFileSource: DownloadSource {
    private let mirror: SafeFolder?
    private let downloader: Downloader?
    /// The cache has the layout of a mirror, so a copy of it can be used with `--mirror`.
    private let cache: PrivateFolder?

    package init(mirror: SafeFolder?, isOnline: Bool, cache: PrivateFolder?) {
        self.init(mirror: mirror, network: isOnline ? ComputerNetwork() : nil, cache: cache)
    }

    init(mirror: SafeFolder?, network: (any RealNetwork)?, cache: PrivateFolder?) {
        self.mirror = mirror
        downloader = network.map(Downloader.init)
        self.cache = cache
    }

    package func checkSite(_ name: String) throws(DownloadProblem) {
        let isOnline = downloader != nil && RealAddress.isPublic(host: name)
        guard isOnline || mirror?.isFolder(name) == true else { throw absence(of: name) }
    }

    package func file(at text: String) throws(DownloadProblem) -> [UInt8] {
        guard let address = RealAddress("https://" + text) else { throw absence(of: text) }
        if let contents = try mirrored(address.fileName) { return contents }
        guard let downloader else { throw absence(of: address.fileName) }
        do {
            let contents = try downloader.file(at: address)
            keep(contents, as: address.fileName)
            return contents
        } catch {
            let phrase = Phrase(
                "{0} was not downloaded: {1}.", "没有下载 {0}：{1}。", "\(address.description)",
                error.phrase)
            if error == .status(404) { throw .absent(phrase) }
            guard let contents = cached(address.fileName) else { throw .failed(phrase) }
            return contents
        }
    }

    private func mirrored(_ name: String) throws(DownloadProblem) -> [UInt8]? {
        guard let mirror, SafeFolder.isInside(name), !mirror.isFolder(name) else { return nil }
        do { return try mirror.place(name).read(limit: Defaults.downloadBytes)?.contents } catch {
            if error == .absent { return nil }
            throw .failed(
                Phrase(
                    "The mirror's \(name) cannot be read: \(error).", "无法读取镜像目录中的 \(name)：\(error)。"
                ))
        }
    }

    private func cached(_ name: String) -> [UInt8]? {
        try? cache.flatMap { SafeFolder(path: $0.path) }?.place(name)
            .read(limit: Defaults.downloadBytes)?.contents
    }

    /// Adds a file to the cache. A failure is ignored, because it only causes another download.
    private func keep(_ contents: [UInt8], as name: String) {
        guard SafeFolder.isInside(name), let slash = name.lastIndex(of: "/") else { return }
        try? cache?.folder(String(name[..<slash])).write(
            contents, to: String(name[slash...].dropFirst()))
    }

    private func absence(of name: String) -> DownloadProblem {
        if downloader != nil { return .absent(DownloadFailure.notPublic(name).phrase) }
        guard mirror != nil else {
            return .absent(
                Phrase(
                    "To let your computer download real files, start Kubarium with `--online`.",
                    "要让你的电脑下载真实的文件，请用 `--online` 启动 Kubarium。"))
        }
        return .absent(
            Phrase(
                "The mirror does not have \(name). To let your computer download it, start Kubarium with `--online`.",
                "镜像目录中没有 \(name)。要让你的电脑下载它，请用 `--online` 启动 Kubarium。"))
    }
}
