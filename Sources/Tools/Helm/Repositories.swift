import API
import Encoding
import Machine
import PodNetwork
import PublicFiles
import Simulation
import Template
import Userland

/// The chart repositories that the user has added, and their cached indexes.
struct Repositories {
    let call: Call

    private var home: String { call.process.environment["HOME"] ?? "/root" }
    private var file: String { home + "/.config/helm/repositories.yaml" }
    private func cache(_ name: String) -> String {
        "\(home)/.cache/helm/repository/\(name)-index.yaml"
    }

    /// The repositories, each with a `name` and a `url`.
    var all: [Value] { (try? call.process.yaml(at: file))?.list("repositories") ?? [] }

    /// Adds a repository and fetches its index. If `url` is nil, removes the repository.
    func set(_ name: String, url: String?) async throws {
        var entries = all.filter { $0.text("name") != name }
        if let url {
            guard !name.contains("/") else {
                throw HelmError("repository name (\(name)) contains '/'")
            }
            try call.save(YAMLWriter.write(await index(at: url)).bytes, as: cache(name))
            entries.append(Value(stringMap: ["name": name, "url": url]))
        } else if entries == all {
            throw HelmError("no repo named \"\(name)\" found")
        }
        try call.save(YAMLWriter.write(["repositories": .array(entries)]).bytes, as: file)
    }

    /// The versions of each chart in the cached index of a repository, newest first.
    func entries(_ name: String) -> Object {
        (try? call.process.yaml(at: cache(name)))?["entries"].object ?? Object()
    }

    /// Loads a chart by path, URL or `REPOSITORY/NAME`, or by `NAME` from the repository or registry at `url`.
    func chart(_ name: String, version: String?, in url: String?) async throws -> Chart {
        if url == nil, call.files.exists(call.process.resolve(name)) {
            return try Chart(at: call.process.resolve(name), call.files)
        }
        if name.hasPrefix("oci://") {
            let (inner, tag) = Path.name(name).halves(at: ":") ?? (Path.name(name), "")
            return try await chart(
                inner, version: tag.isEmpty ? version : tag,
                in: String(name.dropLast(Path.name(name).count + 1)))
        }
        if name.contains("://") {
            return try Chart(FileBundle(packed: await download(name)) ?? FileBundle())
        }
        guard let url else {
            guard let (repository, inner) = name.halves(at: "/"),
                !["", ".", ".."].contains(repository)
            else { throw HelmError("path \"\(name)\" not found") }
            guard let entry = all.first(where: { $0.text("name") == repository }) else {
                throw HelmError("repo \(repository) not found; add it with helm repo add")
            }
            return try await chart(inner, version: version, in: entry.text("url"))
        }
        let address = url.hasPrefix("oci://") ? "https" + url.dropFirst(3) : url
        // For an unknown registry, report that the chart was not found.
        let index = url == address ? try await index(at: address) : try? await index(at: address)
        let entries = index["entries"][name].array ?? []
        let listed = entries.first {
            SemanticVersion($0.text("version"))?.satisfies(version ?? "*") == true
        }
        if let place = listed?.texts("urls").first {
            return try await chart(
                place.contains("://") ? place : Path.join(address, place), version: nil, in: nil)
        }
        if entries.first["annotations"][PublishedChart.annotation] != nil,
            let exact = version.flatMap(Self.lowest)
        {
            // If the site does not have this archive, the site itself records the missing file as a gap.
            if let found = try? await chart(
                Path.join(address, "\(name)-\(exact).tgz"), version: nil, in: nil)
            {
                return found
            }
        } else if address.hasPrefix("https://") {
            let chart = Path.join(String(address.trimmingPrefix("https://")), name)
            call.simulation.gaps.note(.address(chart + (version.map { " " + $0 } ?? "")))
        }
        throw HelmError(
            "chart \"\(name)\" matching \(version ?? "any version") not found in \(url)"
                + (url == address ? "; see helm search repo --versions" : ""))
    }

    /// The version at the start of `constraint`, if it satisfies the constraint: 18.2.0 for `~18.2` or `18.2.x`.
    private static func lowest(_ constraint: String) -> String? {
        let numbers = constraint.drop { !$0.isNumber }.prefix { $0.isNumber || $0 == "." }.split(
            separator: ".")
        let version = (numbers + ["0", "0", "0"]).prefix(3).joined(separator: ".")
        return SemanticVersion(version)?.satisfies(constraint) == true ? version : nil
    }

    private func index(at url: String) async throws -> Value {
        try ChartValues.parse(await download(Path.join(url, "index.yaml")), name: "index.yaml")
    }

    private func download(_ url: String) async throws -> [UInt8] {
        let advice = "try: helm repo add bitnami https://charts.bitnami.com/bitnami"
        if url.hasPrefix("oci://") {
            throw HelmError(
                "an OCI registry needs no repository; name the chart as oci://HOST/PATH/NAME")
        }
        guard let response = try? await WebClient(process: call.process).get(url),
            response.status == 200
        else { throw HelmError("the simulated Internet does not have \(url); \(advice)") }
        return response.body
    }
}
