/// Limits of a download.
enum Defaults {
    /// The largest file that comes from a mirror or the Internet, in bytes.
    static let downloadBytes = 8 << 20
    /// How much real time a download may take, including all redirects.
    static let downloadTime: Duration = .seconds(30)
    static let downloadRedirects = 5
}
