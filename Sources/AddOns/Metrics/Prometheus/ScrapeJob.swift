import API
import AddOnSupport
import Client
import Machine
import PromQL
import Simulation

/// One entry of `scrape_configs`: finds its targets, and stores their samples.
struct ScrapeJob: Sendable {
    struct Target: Sendable {
        let discovered: Labels
        let labels: Labels
        let url: String
        var error = ""

        var key: String { url + labels.description }
    }

    let name: String
    let interval: Duration
    /// The targets of the last round of scrapes.
    let targets: Confined<[Target]>
    private let defaults: [String: String]
    private let fixed: [Labels]
    private let discoveries: [Discovery]
    private let relabelings: [Relabeling]
    private let scraper: Scraper

    init(_ entry: Value, every interval: Duration, _ process: Process) throws {
        let entry = try entry.having(
            "job_name scrape_interval scrape_timeout metrics_path scheme static_configs kubernetes_sd_configs relabel_configs tls_config bearer_token_file authorization"
        )
        guard let name = entry["job_name"].string else { throw QueryError("job_name is empty") }
        self.name = name
        self.interval = try entry.duration("scrape_interval") ?? interval
        targets = Confined(process.simulation, [])
        defaults = [
            "job": name, "__metrics_path__": entry["metrics_path"].string ?? "/metrics",
            "__scheme__": entry["scheme"].string ?? "http",
        ]
        fixed = try (entry["static_configs"].array ?? []).flatMap { group in
            try group.having("targets labels").texts("targets").map {
                Labels(["__address__": $0]).merging(group.textMap("labels"))
            }
        }
        discoveries = try (entry["kubernetes_sd_configs"].array ?? []).map(Discovery.init)
        relabelings = try (entry["relabel_configs"].array ?? []).map(Relabeling.init)
        let tls = try entry["tls_config"]?.having("ca_file insecure_skip_verify")
        let token =
            try entry["authorization"]?.having("credentials_file")["credentials_file"]
            ?? entry["bearer_token_file"]
        scraper = Scraper(
            process: process, tokenFile: token.string,
            authorityFile: tls["insecure_skip_verify"] == true ? nil : tls["ca_file"].string ?? "")
    }

    /// Scrapes all targets once. If discovery fails, the targets of the last round are scraped again.
    func scrape(into store: Confined<SeriesStore>, _ container: AddOnContainer) async {
        let time = container.simulation.now.milliseconds
        var found = targets.value
        do { found = try await discover(container.client) } catch {
            await container.log("Discovery failed", ["job": name, "err": error.message])
        }
        for key in Set(targets.value.map(\.key)).subtracting(found.map(\.key)) {
            store.value.write([], from: key, at: time)
        }
        targets.value = await withTaskGroup(of: Target.self) { group in
            for target in found { group.addTask { await scrape(target, into: store, at: time) } }
            return await group.reduce(into: []) { $0.append($1) }.sorted { $0.url < $1.url }
        }
    }

    private func discover(_ client: KubeClient) async throws(Status) -> [Target] {
        var candidates = fixed
        var keys = Set<String>()
        for discovery in discoveries { candidates += try await discovery.targets(client) }
        return candidates.compactMap { candidate in
            let discovered = candidate.merging(defaults.filter { candidate[$0.key].isEmpty })
            guard var labels = relabelings.reduce(Optional(discovered), { $0.flatMap($1.apply) })
            else { return nil }
            if labels["instance"].isEmpty { labels["instance"] = labels["__address__"] }
            return Target(
                discovered: discovered, labels: labels.filter { !$0.hasPrefix("__") },
                url:
                    "\(labels["__scheme__"])://\(labels["__address__"])\(labels["__metrics_path__"])"
            )
        }.filter { keys.insert($0.key).inserted }
    }

    private func scrape(_ target: Target, into store: Confined<SeriesStore>, at time: Int) async
        -> Target
    {
        var target = target
        var samples = [Sample]()
        do {
            samples = try await scraper.samples(at: target.url)
            target.error = ""
        } catch {
            target.error = "\(error)"
        }
        if Task.isCancelled { return target }
        samples += [
            Sample(Labels([Labels.name: "up"]), target.error.isEmpty ? 1 : 0),
            Sample(Labels([Labels.name: "scrape_samples_scraped"]), Double(samples.count)),
        ]
        for label in target.labels.pairs {
            let name = label.key
            let value = label.value
            for index in samples.indices {
                let own = samples[index].labels[name]
                if !own.isEmpty { samples[index].labels["exported_" + name] = own }
                samples[index].labels[name] = value
            }
        }
        store.value.write(samples, from: target.key, at: time)
        return target
    }
}
