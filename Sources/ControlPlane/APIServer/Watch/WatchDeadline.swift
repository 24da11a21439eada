import API
import Simulation

/// Ends a watch after the time that its client asked for.
///
/// If the client asked for bookmarks, it gets a bookmark two seconds before the end, so that it can resume from a
/// recent version.
///
/// Upstream: kubernetes apiserver/pkg/storage/cacher/cache_watcher.go nextBookmarkTime.
enum WatchDeadline {
    static func end(
        _ stream: WatchStream, after seconds: Int, simulation: Simulation,
        bookmark: (@Sendable () -> WatchEvent)?
    ) {
        // Cap the timeout at a year, which prevents an overflow.
        let seconds = min(seconds, 365 * 24 * 3600)
        simulation.spawn("watch deadline") {
            let early = max(0, seconds - 2)
            do {
                if let bookmark {
                    try await simulation.sleep(for: .seconds(early))
                    stream.send(bookmark())
                    try await simulation.sleep(for: .seconds(seconds - early))
                } else {
                    try await simulation.sleep(for: .seconds(seconds))
                }
            } catch { return }
            stream.stop()
        }
    }
}
