import API
import Encoding
import Simulation

/// Which values a setting takes.
enum SettingKind: String, Sendable {
    case text
    case bool
    case int
    case float
    case duration
    case ip
    /// `30000-32767` or `30000+2767`.
    case ports
    /// Comma-separated items. A repeated flag appends to the list.
    case list
    /// A list of `KEY=VALUE`; the kubelet's thresholds are `KEY<VALUE`.
    case map
    /// A list of etcd's `SCHEME://HOST:PORT`.
    case urls

    /// Go's message if `value` is not of this kind.
    func problem(with value: String) -> String? {
        var quoted: String { GoText.quoted(value) }
        switch self {
        case .text, .list, .map: return nil
        case .bool:
            return GoText.bool(value) == nil
                ? "strconv.ParseBool: parsing \(quoted): invalid syntax" : nil
        case .int:
            guard case .failure(let error) = GoText.integer(value, base: 0) else { return nil }
            return error.text
        case .float:
            return Double(value)?.isFinite == true
                ? nil : "strconv.ParseFloat: parsing \(quoted): invalid syntax"
        case .duration:
            if GoDuration.parse(value) != nil { return nil }
            return Double(value) == nil
                ? "time: invalid duration \(quoted)" : "time: missing unit in duration \(quoted)"
        case .ip: return NetworkAddress(value) == nil ? "failed to parse IP: \(quoted)" : nil
        case .ports:
            do { _ = try Self.portRange(value) } catch { return error.text }
            return nil
        case .urls:
            return value.parts(between: ",").lazy.compactMap(Self.problem(withURL:)).first
        }
    }

    /// Converts a flag's text to its form in a configuration file. Check the text with `problem(with:)` first.
    func value(_ text: String, after earlier: Value?) -> Value {
        let items = text.parts(between: ",", omittingEmpty: true)
        switch self {
        case .text, .duration, .ip, .ports: return .string(text)
        case .bool: return .bool(GoText.bool(text) ?? false)
        case .int: return .int((try? GoText.integer(text, base: 0).get()) ?? 0)
        case .float: return .double(Double(text) ?? 0)
        case .list: return .array((earlier.array ?? []) + items.map(Value.string))
        case .urls: return .array(items.map(Value.string))
        case .map:
            var map = earlier ?? [:]
            for item in items {
                let (key, value) = item.splitOnce("=") ?? item.splitOnce("<") ?? (item, "")
                map[key] = .string(value)
            }
            return map
        }
    }

    /// Whether `value` is valid for this kind in a configuration file.
    func fits(_ value: Value) -> Bool {
        switch self {
        case .text: true
        case .bool: value.bool != nil
        case .int, .float: value.int != nil
        case .list, .urls: value.array != nil
        case .map: value.object != nil
        case .duration, .ip, .ports: value.string.map { problem(with: $0) == nil } ?? false
        }
    }

    /// Upstream: kubernetes apimachinery/pkg/util/net/port_range.go.
    static func portRange(_ text: String) throws(SettingError) -> ClosedRange<Int> {
        func number(_ word: String) throws(SettingError) -> Int {
            guard let number = Int32(word) else {
                throw SettingError("strconv.Atoi: parsing \(GoText.quoted(word)): invalid syntax")
            }
            return Int(number)
        }
        let (low, rest) = text.splitOnce("-") ?? text.splitOnce("+") ?? (text, text)
        let first = try number(low)
        let last = try number(rest) + (text.contains("+") ? first : 0)
        if max(first, last) > 65535 {
            throw SettingError("the port range cannot be greater than 65535: \(text)")
        }
        if last < first { throw SettingError("end port cannot be less than start port: \(text)") }
        return first...last
    }

    /// Upstream: etcd client/pkg/types/urls.go.
    private static func problem(withURL url: String) -> String? {
        guard let (scheme, address) = url.splitOnce("://") else {
            return url.first?.isNumber == true && url.contains(":")
                ? "parse \(GoText.quoted(url)): first path segment in URL cannot contain colon"
                : "URL scheme must be http, https, unix, or unixs: \(url)"
        }
        guard ["http", "https", "unix", "unixs"].contains(scheme) else {
            return "URL scheme must be http, https, unix, or unixs: \(url)"
        }
        if address.contains("/") { return "URL must not contain a path: \(url)" }
        return address.splitOnce(":").flatMap { UInt16($0.1) } == nil
            ? "URL address does not have the form \"host:port\": \(url)" : nil
    }
}
