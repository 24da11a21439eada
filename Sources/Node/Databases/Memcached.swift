import Machine
import PodNetwork
import Simulation
import Userland

/// `memcached`: an in-memory cache. It uses the real text protocol, so `nc` works as a client.
///
/// Differs: memcached stores values of one line and refuses one that would exceed `-m`, where the real one evicts others.
struct Memcached: Applet {
    static let usage = "[-p PORT] [-l ADDRESS] [-m MEGABYTES]"

    private typealias Items = [String: (flags: String, text: String, end: SimulatedInstant?)]

    func main(_ call: Call) async throws -> Int32 {
        let items = Confined(call.simulation, Items())
        let port = Int(call.process.flag("p").last ?? "") ?? 11211
        try await DataServer(process: call.process, boundNames: call.process.flag("l")).accept(
            on: port, ready: "server listening on port \(port)"
        ) { connection in
            let reader = HTTP1.Reader(call.simulation, connection)
            while let words = try await reader.line()?.split(separator: " ").map(String.init),
                words != ["quit"]
            {
                let data =
                    ["set", "add", "replace"].contains(words.first) && words.count == 5
                    ? try await reader.line() : nil
                try await connection.write(answer(words, data, &items.value, call) + "\r\n")
            }
        }
        return 0
    }

    private func answer(_ words: [String], _ data: String?, _ items: inout Items, _ call: Call)
        -> String
    {
        let now = call.simulation.now
        for key in words.dropFirst() where items[key]?.end.map({ $0 <= now }) == true {
            items[key] = nil
        }
        if let data {
            guard Int(words[4]) == data.utf8.count, let seconds = Int32(words[3]) else {
                return "CLIENT_ERROR bad data chunk"
            }
            if words[0] == (items[words[1]] == nil ? "replace" : "add") { return "NOT_STORED" }
            let megabytes = call.process.flag("m").last.flatMap { Int($0) } ?? 64
            guard
                items.values.reduce(data.utf8.count, { $0 + $1.text.utf8.count }) >> 20 < megabytes
            else { return "SERVER_ERROR evicting items is not supported by Kubarium" }
            items[words[1]] = (
                words[2], data, seconds == 0 ? nil : now.advanced(by: .seconds(seconds))
            )
            return "STORED"
        }
        switch (words.first, words.count) {
        case ("get", 2...):
            return words.dropFirst().compactMap { key in
                items[key].map {
                    "VALUE \(key) \($0.flags) \($0.text.utf8.count)\r\n\($0.text)\r\n"
                }
            }.joined() + "END"
        case ("delete", 2):
            return items.removeValue(forKey: words[1]) == nil ? "NOT_FOUND" : "DELETED"
        case ("incr", 3), ("decr", 3):
            guard let text = items[words[1]]?.text else { return "NOT_FOUND" }
            guard let old = UInt64(text), let step = UInt64(words[2]) else {
                return "CLIENT_ERROR cannot increment or decrement non-numeric value"
            }
            let new = String(words[0] == "incr" ? old &+ step : old - min(old, step))
            items[words[1]]?.text = new
            return new
        case ("flush_all", 1):
            items = [:]
            return "OK"
        case ("stats", 1):
            return "STAT pid \(call.process.id)\r\nSTAT curr_items \(items.count)\r\nEND"
        case ("version", 1): return "VERSION " + (call.process.setting("MEMCACHED_VERSION") ?? "")
        default: return "ERROR"
        }
    }
}
