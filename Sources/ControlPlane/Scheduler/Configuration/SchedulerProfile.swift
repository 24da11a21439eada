import API
import Encoding

/// A scheduler name and its plugins. The plugins are used for pods that have this name as their `schedulerName`.
///
/// Every plugin starts enabled. `multiPoint` enables or disables a plugin at all its extension points. `filter`,
/// `postFilter` and `score` then override that for one extension point each. Within each section, `disabled` applies
/// before `enabled`.
///
/// Differs: a profile cannot reorder plugins. It may configure only `multiPoint`, `filter`,
/// `postFilter`, `preScore` and `score`, and of all plugin arguments only the scoring strategy
/// `LeastAllocated` or `MostAllocated`.
/// Upstream: kubernetes pkg/scheduler/framework/runtime/framework.go NewFramework.
package struct SchedulerProfile: Sendable {
    typealias Problem = SchedulerConfiguration.Problem

    /// The name that pods set in `spec.schedulerName` to use this profile.
    package private(set) var name = PodSpec([:]).schedulerName
    /// The weights that override the default weights of the score plugins.
    private(set) var weights: [String: Int] = [:]
    private(set) var scoringStrategy = NodeResourcesFit.ScoringStrategy.leastAllocated
    private var enabled = Dictionary(uniqueKeysWithValues: Point.allCases.map { ($0, $0.plugins) })

    /// An extension point; the raw value is its name in messages.
    enum Point: String, CaseIterable {
        case queueSort = "QueueSort", filter = "Filter", postFilter = "PostFilter", score = "Score",
            bind = "Bind"

        fileprivate var plugins: Set<String> {
            let both: Set = [
                "TaintToleration", "NodeAffinity", "NodeResourcesFit", "VolumeBinding",
                "PodTopologySpread", "InterPodAffinity",
            ]
            return switch self {
            case .queueSort: ["PrioritySort"]
            case .filter:
                both.union([
                    "NodeUnschedulable", "NodeName", "NodePorts", "VolumeRestrictions",
                    "NodeVolumeLimits", "VolumeZone", "DynamicResources",
                ])
            case .postFilter: ["DefaultPreemption"]
            case .score: both.union(["NodeResourcesBalancedAllocation", "ImageLocality"])
            case .bind: ["DefaultBinder"]
            }
        }
    }

    /// The profile `default-scheduler` with all plugins.
    package init() {}

    /// One entry of `profiles` in a configuration file.
    init(_ entry: Value) throws(Problem) {
        name = entry["schedulerName"].string ?? name
        do throws(Problem) {
            try choosePlugins(entry["plugins"])
            for item in entry["pluginConfig"].array ?? [] { try configure(item) }
        } catch {
            throw Problem(
                "initializing profiles: creating profile for scheduler name \(name): \(error.text)")
        }
    }

    func runs(_ plugin: String, at point: Point) -> Bool {
        enabled[point]?.contains(plugin) ?? false
    }

    private mutating func choosePlugins(_ sets: Value?) throws(Problem) {
        // `preScore` is accepted but ignored: it only prepares for `score`, so the settings of `score` apply to both.
        let known = ["multiPoint", "filter", "postFilter", "preScore", "score"]
        if let other = sets.object?.first(where: { !known.contains($0.name) && $0.value != [:] }) {
            throw Problem(unsupported: "plugins." + other.name)
        }
        try apply(sets["multiPoint"], to: Point.allCases)
        try apply(sets["filter"], to: [.filter])
        try apply(sets["postFilter"], to: [.postFilter])
        try apply(sets["score"], to: [.score])
        let profile = "profile with scheduler name " + GoText.quoted(name)
        if enabled[.queueSort] == [] {
            throw Problem("only one queue sort plugin required for \(profile), but got 0")
        }
        if enabled[.bind] == [] {
            throw Problem("at least one bind plugin is needed for \(profile)")
        }
    }

    private mutating func apply(_ set: Value?, to points: [Point]) throws(Problem) {
        for item in set["disabled"].array ?? [] {
            let plugin = item["name"].string ?? ""
            for point in points {
                enabled[point]?.subtract(plugin == "*" ? point.plugins : [plugin])
            }
        }
        for item in set["enabled"].array ?? [] where item["name"] != "SchedulingGates" {
            let plugin = item["name"].string ?? ""
            let type = (points.count == 1 ? points[0].rawValue : "PreFilter") + "Plugin"
            guard Point.allCases.contains(where: { $0.plugins.contains(plugin) }) else {
                throw Problem("\(type) \(GoText.quoted(plugin)) does not exist")
            }
            let extended = points.filter { $0.plugins.contains(plugin) }
            if extended.isEmpty {
                throw Problem("plugin \"\(plugin)\" does not extend \(type) plugin")
            }
            for point in extended { enabled[point]?.insert(plugin) }
            let weight = item["weight"].int ?? 0
            if extended.contains(.score) { weights[plugin] = weight == 0 ? 1 : weight }
        }
    }

    private mutating func configure(_ item: Value) throws(Problem) {
        let plugin = item["name"].string ?? ""
        var rest = item["args"] ?? [:]
        rest["apiVersion"] = nil
        rest["kind"] = nil
        if plugin == "NodeResourcesFit", let strategy = rest["scoringStrategy"] {
            let type = strategy["type"].string ?? ""
            guard let known = NodeResourcesFit.ScoringStrategy(rawValue: type) else {
                throw Problem(unsupported: "scoringStrategy.type " + GoText.quoted(type))
            }
            let usual: Set<Value> = [
                ["name": "cpu", "weight": 1], ["name": "memory", "weight": 1],
            ]
            if let resources = strategy["resources"].array, Set(resources) != usual {
                throw Problem(unsupported: "scoringStrategy.resources other than cpu and memory")
            }
            scoringStrategy = known
            rest["scoringStrategy"] = nil
        }
        if let other = rest.object?.names.first {
            throw Problem(unsupported: "the argument \(other) of \(plugin)")
        }
    }
}
