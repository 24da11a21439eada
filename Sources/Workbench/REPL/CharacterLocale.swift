import Foundation

/// The encoding in which readline edits a line.
///
/// Readline splits a line into characters according to the locale. It cannot edit non-ASCII text in the locale "C" of a
/// fresh container, or in a locale that was never generated.
enum CharacterLocale {
    /// The name of a plain UTF-8 locale differs between systems.
    private static let names = ["C.UTF-8", "en_US.UTF-8", "UTF-8"]

    /// Sets a UTF-8 locale in the environment, unless one is already set. Call this method before readline starts.
    static func ensureUTF8() {
        setlocale(LC_CTYPE, "")
        if isUTF8 { return }
        guard let name = names.first(where: { setlocale(LC_CTYPE, $0) != nil && isUTF8 }) else {
            return
        }
        // LC_ALL overrides LC_CTYPE, unless LC_ALL is empty.
        let isOverridden = getenv("LC_ALL").map { $0.pointee != 0 } ?? false
        setenv(isOverridden ? "LC_ALL" : "LC_CTYPE", name, 1)
    }

    private static var isUTF8: Bool {
        guard let name = nl_langinfo(nl_item(CODESET)) else { return false }
        return ["UTF-8", "utf8"].contains(String(cString: name))
    }
}
