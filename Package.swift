// swift-tools-version: 6.2
import PackageDescription

// MARK: - Compiler settings

/// The mode of `Scripts/build.sh`; nil in a plain `swift build`, and in a package that depends on this one.
let buildMode = Context.environment["KUBARIUM_BUILD"]

/// Whether a warning is an error: in CI and in the contributors' debug build.
/// A user's build must outlast the deprecations of a newer toolchain.
let isStrict = buildMode == "debug" || Context.environment["KUBARIUM_STRICT"] == "1"

let settings: [SwiftSetting] =
    [
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        // Without it, every call of an async function asks the runtime for the executor again.
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    ] + (isStrict ? [.treatAllWarnings(as: .error)] : [])

/// The flags of a module that is optimized otherwise than the rest of its build.
func optimization(of name: String, at path: String) -> [SwiftSetting] {
    // Labs spend most of their time in these modules.
    let hot = ["API", "Encoding", "Machine", "Raft", "Simulation"]
    // Optimizing these takes less time than it saves in the tests. Userland and Labs are left out, because each
    // would add minutes to the first build, while the modules that import it wait.
    let warm = [
        "APIServer", "Client", "Drills", "Etcd", "JQ", "Kubelet", "PKI", "Patterns", "Phrases",
        "PodNetwork", "Races",
    ]
    if buildMode == "quick" {
        // The flag overrides that build's `-Onone`. It compiles faster than `-O`, and runs as fast.
        return (hot + warm).contains(name) ? [.unsafeFlags(["-Xfrontend", "-Osize"])] : []
    }
    if hot.contains(name) || name == "RaftSimulation" {
        return [.unsafeFlags(["-O", "-assert-config", "Debug"], .when(configuration: .debug))]
    }
    // The cluster's own work does not pass through these, so a release keeps them small.
    let isCold =
        path.hasPrefix("Teaching/") || path.hasPrefix("Tools/")
        || ["Diagnosis", "Phrases", "Scenes", "Transcript"].contains(name)
    return isCold ? [.unsafeFlags(["-Osize"], .when(configuration: .release))] : []
}

// MARK: - Kinds of targets

func lastComponent(of path: String) -> String { String(path.split(separator: "/").last ?? "") }

/// A library at `path` below `Sources`. With `embedsFiles`, its folder `Embedded` is compiled into it.
func module(
    _ path: String, imports: [Target.Dependency] = [], embedsFiles: Bool = false,
    exclude: [String] = [], resources: [Resource]? = nil
) -> Target {
    let name = lastComponent(of: path)
    return .target(
        name: name, dependencies: imports, path: "Sources/\(path)",
        exclude: ["README.md"] + exclude + (embedsFiles ? ["Embedded"] : []), resources: resources,
        swiftSettings: settings + optimization(of: name, at: path),
        plugins: embedsFiles ? ["EmbedFiles"] : [])
}

func program(_ path: String, imports: [Target.Dependency]) -> Target {
    .executableTarget(
        name: lastComponent(of: path), dependencies: imports, path: "Sources/\(path)",
        exclude: ["README.md"], swiftSettings: settings)
}

func systemLibrary(_ path: String, debianPackages: String...) -> Target {
    .systemLibrary(
        name: lastComponent(of: path), path: "Sources/\(path)",
        providers: debianPackages.isEmpty ? nil : [.apt(debianPackages)])
}

/// A library below `Tests` that several test targets share.
func testLibrary(_ name: String, imports: [Target.Dependency]) -> Target {
    .target(
        name: name, dependencies: imports, path: "Tests/\(name)", exclude: ["README.md"],
        swiftSettings: settings)
}

/// A test target. It may also import `TestSupport`, and every module on which `imports` depend.
func tests(_ name: String, imports: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .testTarget(
        name: name, dependencies: imports + ["TestSupport"], path: "Tests/\(name)",
        exclude: exclude, swiftSettings: settings)
}

// MARK: - Libraries

/// The versions are exact, so that a tag always builds with those that were tested.
let libraries: [Package.Dependency] = [
    .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
    .package(url: "https://github.com/apple/swift-nio-ssl", exact: "2.37.6"),
    .package(url: "https://github.com/apple/swift-nio-http2", exact: "1.46.0"),
    .package(url: "https://github.com/apple/swift-crypto", exact: "4.5.2"),
    .package(url: "https://github.com/apple/swift-certificates", exact: "1.21.1"),
    .package(url: "https://github.com/apple/swift-asn1", exact: "1.7.4"),
    .package(url: "https://github.com/apple/swift-collections", exact: "1.6.0"),
    .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
    .package(url: "https://github.com/swiftcsv/SwiftCSV", exact: "0.10.0"),
    .package(url: "https://github.com/grpc/grpc-swift-2", exact: "2.4.3"),
    .package(url: "https://github.com/grpc/grpc-swift-nio-transport", exact: "2.9.2"),
]

/// What those depend on. A plain `swift build` goes without this list, since it would warn that each entry is unused.
let indirectLibraries: [Package.Dependency] = [
    .package(url: "https://github.com/apple/swift-algorithms.git", exact: "1.2.1"),
    .package(url: "https://github.com/apple/swift-async-algorithms.git", exact: "1.1.4"),
    .package(url: "https://github.com/apple/swift-atomics.git", exact: "1.3.0"),
    .package(url: "https://github.com/apple/swift-http-structured-headers.git", exact: "1.7.0"),
    .package(url: "https://github.com/apple/swift-http-types.git", exact: "1.8.0"),
    .package(url: "https://github.com/apple/swift-log.git", exact: "1.16.2"),
    .package(url: "https://github.com/apple/swift-nio-extras.git", exact: "1.35.2"),
    .package(url: "https://github.com/apple/swift-nio-transport-services.git", exact: "1.28.0"),
    .package(url: "https://github.com/apple/swift-numerics.git", exact: "1.1.1"),
    .package(url: "https://github.com/apple/swift-system.git", exact: "1.8.1"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", exact: "2.13.0"),
]

let nio: [Target.Dependency] = [
    .product(name: "NIOCore", package: "swift-nio"),
    .product(name: "NIOPosix", package: "swift-nio"),
    .product(name: "NIOHTTP1", package: "swift-nio"),
    .product(name: "NIOHTTP2", package: "swift-nio-http2"),
    .product(name: "NIOSSL", package: "swift-nio-ssl"),
]
let grpc: [Target.Dependency] = [
    .product(name: "GRPCCore", package: "grpc-swift-2"),
    .product(name: "GRPCNIOTransportHTTP2Posix", package: "grpc-swift-nio-transport"),
]
let argumentParser: Target.Dependency = .product(
    name: "ArgumentParser", package: "swift-argument-parser")
let asn1: Target.Dependency = .product(name: "SwiftASN1", package: "swift-asn1")
let crypto: Target.Dependency = .product(name: "Crypto", package: "swift-crypto")
let cryptoExtras: Target.Dependency = .product(name: "CryptoExtras", package: "swift-crypto")
let csv: Target.Dependency = .product(name: "SwiftCSV", package: "SwiftCSV")
let heap: Target.Dependency = .product(name: "HeapModule", package: "swift-collections")
let nioEmbedded: Target.Dependency = .product(name: "NIOEmbedded", package: "swift-nio")
let nioTLS: Target.Dependency = .product(name: "NIOTLS", package: "swift-nio")
let webSocket: Target.Dependency = .product(name: "NIOWebSocket", package: "swift-nio")
let x509: Target.Dependency = .product(name: "X509", package: "swift-certificates")

// MARK: - Modules

let machinery: [Target] = [
    systemLibrary("Machinery/CZlib", debianPackages: "zlib1g-dev"),
    module("Machinery/Simulation", imports: [heap]),
    systemLibrary("Machinery/CStandard"),
    module("Machinery/UserFiles", imports: ["Simulation"]),
    module("Machinery/Encoding", imports: ["CZlib"]),
    module("Machinery/Digests", imports: ["Encoding", crypto]),
    module("Machinery/API", imports: ["Encoding", "Simulation"], embedsFiles: true),
    module("Machinery/CEL", imports: ["API", "Encoding", "Simulation"]),
    module("Machinery/Template", imports: ["API", "Digests", "Encoding", "Simulation"]),
    module("Machinery/Patterns"),
    module(
        "Machinery/JQ", imports: ["API", "CStandard", "Encoding", "Patterns", "Simulation"],
        embedsFiles: true),
    module("Machinery/Editors", imports: ["Encoding", "Patterns"]),
    module("Machinery/GoCommandLine", imports: ["Encoding", "Simulation"]),
    module(
        "Machinery/Settings",
        imports: ["API", "Encoding", "GoCommandLine", "Simulation"],
        embedsFiles: true),
    module(
        "Machinery/PKI",
        imports: ["Digests", "Encoding", "Simulation", crypto, cryptoExtras, x509, asn1]),
    module("Machinery/Client", imports: ["API", "Digests", "Encoding", "Simulation"]),
]

let controlPlane: [Target] = [
    module("ControlPlane/Raft"),
    systemLibrary("ControlPlane/CSQLite", debianPackages: "libsqlite3-dev"),
    module("ControlPlane/SQLite", imports: ["CSQLite", "Simulation"]),
    module(
        "ControlPlane/Etcd",
        imports: ["CSQLite", "Digests", "Encoding", "Raft", "SQLite", "Simulation", "UserFiles"]),
    module("ControlPlane/Kinds", imports: ["API", "CEL", "Encoding", "PKI", "Simulation"]),
    module(
        "ControlPlane/APIServer",
        imports: ["API", "CEL", "Digests", "Encoding", "Etcd", "Kinds", "PKI", "Simulation"],
        embedsFiles: true),
    module(
        "ControlPlane/ControllerManager",
        imports: ["API", "Client", "Digests", "Encoding", "Simulation"]),
    module(
        "ControlPlane/Scheduler",
        imports: ["API", "CEL", "CStandard", "Client", "Encoding", "Simulation"],
        embedsFiles: true),
]

let node: [Target] = [
    module("Node/PodNetwork", imports: ["Encoding", "Simulation"]),
    module("Node/Machine", imports: ["Encoding", "PodNetwork", "Simulation"]),
    module(
        "Node/Userland",
        imports: [
            "API", "CStandard", "Digests", "Editors", "Encoding", "Machine", "PKI", "Patterns",
            "PodNetwork", "Simulation",
        ]),
    module(
        "Node/ContainerRuntime",
        imports: ["Digests", "Encoding", "Machine", "PodNetwork", "Simulation", "Userland"]),
    module(
        "Node/ImageCatalog",
        imports: [
            "API", "ContainerRuntime", "Encoding", "Machine", "PKI", "Simulation", "Userland",
        ],
        embedsFiles: true),
    module(
        "Node/Databases",
        imports: [
            "API", "CSQLite", "Digests", "Encoding", "Machine", "PodNetwork", "Simulation",
            "Userland",
        ]),
    module(
        "Node/CNI",
        imports: [
            "API", "ContainerRuntime", "Digests", "Encoding", "Machine", "PodNetwork", "Simulation",
        ]),
    module(
        "Node/NodeTools",
        imports: [
            "API", "ContainerRuntime", "Digests", "Encoding", "JQ", "Machine", "PKI", "PodNetwork",
            "Simulation", "Template", "Userland",
        ]),
    module(
        "Node/Kubelet",
        imports: [
            "API", "Client", "ContainerRuntime", "Encoding", "Kinds", "Machine", "PKI",
            "PodNetwork", "Settings", "Simulation", "Userland",
        ]),
    module(
        "Node/Proxy",
        imports: ["API", "Client", "Digests", "Encoding", "PodNetwork", "Settings", "Simulation"]),
]

let addOns: [Target] = [
    module("AddOns/DNS", imports: ["API", "Client", "Encoding", "PodNetwork", "Simulation"]),
    module(
        "AddOns/AddOnSupport",
        imports: ["API", "Client", "Encoding", "Machine", "PodNetwork", "Simulation", "Userland"]),
    module("AddOns/PromQL", imports: ["API", "CStandard", "Encoding", "Simulation"]),
    module(
        "AddOns/Ingress",
        imports: [
            "API", "AddOnSupport", "Client", "Digests", "Encoding", "Machine", "PKI", "PodNetwork",
            "Simulation", "Userland",
        ],
        embedsFiles: true),
    module(
        "AddOns/LoadBalancer",
        imports: [
            "API", "AddOnSupport", "Client", "Encoding", "Machine", "PodNetwork", "Simulation",
            "Userland",
        ],
        embedsFiles: true),
    module(
        "AddOns/Storage",
        imports: [
            "API", "AddOnSupport", "Client", "Machine", "PKI", "PodNetwork", "Simulation",
            "Userland",
        ],
        embedsFiles: true),
    module(
        "AddOns/CertManager",
        imports: ["API", "AddOnSupport", "Client", "Encoding", "PKI", "Simulation", "Userland"],
        embedsFiles: true),
    module(
        "AddOns/Metrics",
        imports: [
            "API", "AddOnSupport", "Client", "Encoding", "Machine", "PKI", "PodNetwork", "PromQL",
            "Simulation", "Userland",
        ],
        embedsFiles: true),
    module(
        "AddOns/LogCollection",
        imports: [
            "API", "AddOnSupport", "Encoding", "Machine", "PodNetwork", "Simulation", "Userland",
        ],
        embedsFiles: true),
    module(
        "AddOns/PublicFiles",
        imports: ["API", "AddOnSupport", "Encoding", "PodNetwork", "Simulation", "Userland"],
        embedsFiles: true),
]

let tools: [Target] = [
    module(
        "Tools/Kubectl",
        imports: [
            "API", "CStandard", "Client", "Digests", "Encoding", "GoCommandLine", "PKI",
            "Simulation", "Template",
        ],
        embedsFiles: true),
    module("Tools/Etcdctl", imports: ["Encoding", "Etcd", "GoCommandLine", "Simulation"]),
    module(
        "Tools/Helm",
        imports: [
            "API", "Encoding", "Machine", "PKI", "PodNetwork", "PublicFiles", "Simulation",
            "Template", "Userland",
        ]),
    module(
        "Tools/Docker",
        imports: [
            "API", "CNI", "ContainerRuntime", "Digests", "Encoding", "Machine", "PodNetwork",
            "Simulation", "Template", "Userland",
        ]),
    module(
        "Tools/Kubeadm",
        imports: [
            "API", "APIServer", "AddOnSupport", "Client", "ContainerRuntime", "Digests", "Encoding",
            "Etcd", "Kubectl", "Kubelet", "Machine", "PKI", "PodNetwork", "Settings", "Simulation",
            "Userland",
        ],
        embedsFiles: true),
    module(
        "Tools/HAProxy",
        imports: [
            "API", "Encoding", "GoCommandLine", "Machine", "PodNetwork", "Simulation", "Userland",
        ],
        embedsFiles: true),
]

let world: [Target] = [
    systemLibrary("World/Platform/CPlatform"),
    module("World/Platform", imports: ["CPlatform", "UserFiles"], exclude: ["CPlatform"]),
    systemLibrary("World/CArchive", debianPackages: "libarchive-dev"),
    module(
        "World/Cluster",
        imports: [
            "API", "APIServer", "AddOnSupport", "CNI", "CSQLite", "CertManager", "Client",
            "ContainerRuntime", "ControllerManager", "DNS", "Databases", "Docker", "Encoding",
            "Etcd", "Etcdctl", "HAProxy", "Helm", "ImageCatalog", "Ingress", "Kubeadm", "Kubectl",
            "Kubelet", "LoadBalancer", "LogCollection", "Machine", "Metrics", "NodeTools", "PKI",
            "Phrases", "PodNetwork", "Proxy", "PublicFiles", "SQLite", "Scheduler", "Settings",
            "Simulation", "Storage", "UserFiles", "Userland",
        ],
        embedsFiles: true),
    module("World/Forking", imports: ["Platform", "UserFiles"]),
    module("World/Linux", imports: ["CArchive", "Forking", "Platform", "UserFiles"]),
    module("World/Transcript", imports: ["Encoding"]),
    module("World/Phrases", imports: ["Encoding"]),
    module(
        "World/Diagnosis",
        imports: [
            "API", "APIServer", "Client", "Cluster", "ContainerRuntime", "ControllerManager",
            "Encoding",
            "Etcd", "Kinds", "Machine", "Phrases", "PodNetwork", "Scheduler", "Simulation",
        ]),
    module(
        "World/Races",
        imports: [
            "API", "APIServer", "Client", "Cluster", "ContainerRuntime", "ControllerManager",
            "Encoding", "Etcd", "JQ", "Machine", "PKI", "Phrases", "Scheduler", "Simulation",
            "UserFiles",
        ]),
    module(
        "World/Scenes",
        imports: [
            "CStandard", "API", "APIServer", "Client", "Cluster", "ContainerRuntime", "Diagnosis",
            "Encoding",
            "Etcd",
            "Kinds", "Machine", "Phrases", "PodNetwork", "Races", "Scheduler", "Simulation",
        ]),
    module(
        "World/Session",
        imports: [
            "API", "APIServer", "AddOnSupport", "Client", "Cluster", "ContainerRuntime",
            "Diagnosis", "Digests", "Encoding", "Etcd", "Machine", "Phrases", "PodNetwork", "Proxy",
            "Races", "Scenes", "Simulation", "Transcript", "UserFiles", "Userland",
        ]),
]

let teaching: [Target] = [
    module("Teaching/Drills", imports: ["Digests", "Encoding", "Phrases", "Simulation"]),
    systemLibrary(
        "Teaching/CMarkGFM", debianPackages: "libcmark-gfm-dev", "libcmark-gfm-extensions-dev"),
    module(
        "Teaching/Labs",
        imports: [
            "API", "CMarkGFM", "CStandard", "Cluster", "Digests", "Drills", "Encoding", "Phrases",
            "Scenes", "Session", "Simulation", "Transcript", "UserFiles", "Userland",
        ]),
    module("Teaching/Evidence", imports: ["Labs", "Session", "Simulation"]),
    module(
        "Teaching/Tutor",
        imports: [
            "API", "Cluster", "ContainerRuntime", "Diagnosis", "Drills", "Encoding", "Evidence",
            "GoCommandLine",
            "Kubectl", "Labs", "Machine", "Phrases", "Scenes", "Session", "Settings", "Simulation",
            "Transcript", "Userland",
        ]),
    module(
        "Teaching/Judging",
        imports: [
            "API", "Cluster", "Drills", "Encoding", "Evidence", "Labs", "Phrases", "Session",
            "Simulation", "Transcript", "Tutor", "Userland",
        ]),
    module(
        "Teaching/SavedWork",
        imports: [
            "API", "Cluster", "Digests", "Drills", "Encoding", "Evidence", "Labs", "Phrases",
            "Session", "Tutor", "UserFiles",
        ]),
    module(
        "Teaching/Practice",
        imports: [
            "Cluster", "Drills", "Evidence", "Judging", "Labs", "Phrases", "SavedWork", "Session",
            "Simulation", "Tutor", "UserFiles",
        ]),
    module(
        "Teaching/LabPrompt",
        imports: [
            "API", "Cluster", "Diagnosis", "Digests", "Drills", "Encoding", "Evidence", "Labs",
            "Machine", "Phrases", "Practice", "Races", "SavedWork", "Scenes", "Session",
            "Simulation", "Transcript", "Tutor", "UserFiles", "Userland",
        ]),
    module(
        "Teaching/PageData",
        imports: [
            "API", "Cluster", "Diagnosis", "Drills", "Editors", "Encoding", "LabPrompt", "Labs",
            "Phrases", "Practice", "Races", "SavedWork", "Scenes", "Session", "Simulation",
            "Transcript", "Tutor",
        ]),
    module(
        "Teaching/Interaction",
        imports: [
            "API", "APIServer", "Client", "Cluster", "Diagnosis", "Editors", "Encoding", "Etcdctl",
            "Kubectl", "LabPrompt", "Labs", "Machine", "PageData", "Phrases", "Practice", "Races",
            "SavedWork", "Scenes", "Session", "Simulation", "Transcript", "Tutor", "UserFiles",
            "Userland",
        ]),
    module(
        "Teaching/Grading",
        imports: [
            "API", "Cluster", "Digests", "Drills", "Encoding", "Evidence", "Forking", "Judging",
            "LabPrompt", "Labs", "Linux", "Phrases", "Platform", "SavedWork", "Session",
            "Simulation", "Transcript", "Tutor", "UserFiles", csv,
        ]),
    module(
        "Teaching/Migration",
        imports: [
            "API", "Cluster", "Drills", "Encoding", "Evidence", "Judging", "Labs", "Phrases",
            "SavedWork", "Session", "Simulation", "Transcript", "Tutor", "UserFiles", "Userland",
        ],
        embedsFiles: true),
    module(
        "Teaching/Authoring",
        imports: [
            "API", "Cluster", "Drills", "Encoding", "Evidence", "Forking", "Judging", "LabPrompt",
            "Labs", "Linux", "Machine", "Phrases", "Races", "Scenes", "Session", "Simulation",
            "Transcript", "Tutor", "UserFiles",
        ]),
    module(
        "Teaching/WhatIf",
        imports: [
            "API", "Cluster", "ContainerRuntime", "Diagnosis", "Encoding", "Forking", "Linux",
            "Machine", "Phrases", "PodNetwork", "Scenes", "Session", "Simulation", "UserFiles",
            "Userland",
        ]),
]

let workbench: [Target] = [
    module(
        "Workbench/Gateway",
        imports: [
            "API", "APIServer", "Cluster", "Digests", "Encoding", "Kubeadm", "Kubectl", "Linux",
            "PKI", "Platform", "Simulation", "UserFiles", webSocket,
        ] + nio),
    module(
        "Workbench/RealKubernetes",
        imports: [
            "API", "APIServer", "Client", "Cluster", "Encoding", "Kubectl", "Simulation",
            "UserFiles", webSocket, x509, asn1,
        ] + nio),
    module(
        "Workbench/EtcdGRPC",
        imports: ["Encoding", "Etcd", "PKI", "Simulation", "UserFiles", nioTLS] + grpc + nio),
    systemLibrary("Workbench/CReadline", debianPackages: "libreadline-dev"),
    module(
        "Workbench/HostTerminal",
        imports: ["Editors", "Interaction", "Labs", "Platform", "Session"]),
    module(
        "Workbench/TerminalEditors",
        imports: [
            "HostTerminal", "Interaction", "Labs", "Machine", "Phrases", "Platform", "Session",
            "Simulation", "UserFiles", "Userland",
        ]),
    module(
        "Workbench/Downloads", imports: ["Encoding", "Phrases", "Platform", "Session", "UserFiles"]),
    module(
        "Workbench/PageBridge",
        imports: [
            "API", "Encoding", "Interaction", "LabPrompt", "PageData", "Platform", "Simulation",
        ]),
    module(
        "Workbench/REPL",
        imports: [
            "CReadline", "Editors", "Encoding", "Forking", "HostTerminal", "Interaction",
            "LabPrompt", "Labs", "PageBridge", "Phrases", "Platform", "Session", "Simulation",
            "TerminalEditors", "Tutor", "UserFiles",
        ]),
    // The labs travel as resources when this package is a dependency of another.
    module(
        "Workbench/Commands",
        imports: [
            "API", "Authoring", "Cluster", "Digests", "Downloads", "Drills", "Encoding", "Evidence",
            "Grading", "HostTerminal", "Interaction", "Judging", "LabPrompt", "Labs", "Linux",
            "Migration",
            "PageBridge", "PageData", "Phrases", "Platform", "PodNetwork", "Practice", "REPL",
            "Races", "SavedWork", "Scenes", "Session", "Simulation", "Transcript", "Tutor",
            "UserFiles",
            "Userland", "WhatIf", argumentParser,
        ],
        resources: [.copy("../../../labs"), .copy("../../../transcripts"), .copy("../../../page")]),
    module(
        "Workbench/Classroom",
        imports: [
            "API", "Cluster", "Digests", "Drills", "Encoding", "Evidence", "Grading",
            "Editors", "LabPrompt", "Labs", "PKI", "PageBridge", "PageData", "Phrases", "Platform",
            "SavedWork", "Session",
            "Simulation", "Tutor", "UserFiles", webSocket,
        ] + nio),
    program("Workbench/kubarium", imports: ["Commands"]),
    program(
        "Workbench/kubarium-server",
        imports: [
            "Classroom", "Cluster", "Commands", "Encoding", "Etcd", "EtcdGRPC", "Etcdctl",
            "Gateway", "HostTerminal", "Labs", "PKI", "Platform", "PodNetwork", "RealKubernetes",
            "Session", "Simulation", "UserFiles", argumentParser,
        ]),
]

let development: [Target] = [
    module("Development/RaftSimulation", imports: ["Raft", "Simulation", heap]),
    module("Development/RequestFuzz", imports: ["API", "Encoding", "Simulation"]),
    module("Development/ManifestFuzz", imports: ["API", "Encoding", "Simulation"]),
    module(
        "Development/JumpFuzz",
        imports: [
            "Cluster", "Drills", "Encoding", "LabPrompt", "Labs", "Phrases", "Session",
            "Simulation",
            "Transcript", "Tutor",
        ]),
    module(
        "Development/RealEtcd",
        imports: ["Etcd", "EtcdGRPC", "Gateway", "PKI", "Platform", "Simulation"] + nio),
    module(
        "Development/Benchmarks",
        imports: [
            "API", "Client", "Cluster", "Etcd", "EtcdGRPC", "Gateway", "PKI", "Platform",
            "RealEtcd", "Simulation",
        ] + nio),
    program(
        "Development/kubarium-dev",
        imports: [
            "Benchmarks", "Cluster", "Forking", "JumpFuzz", "Labs", "Linux", "ManifestFuzz",
            "Migration", "PKI", "Phrases", "Platform", "RaftSimulation", "RequestFuzz",
            "Simulation", "UserFiles", argumentParser,
        ]),
]

// MARK: - Tests

let allTests: [Target] = [
    testLibrary("EtcdConformance", imports: ["Etcd"]),
    testLibrary("LabTestSupport", imports: ["Grading", "LabPrompt", "Migration", "TestSupport"]),
    testLibrary("TestSupport", imports: ["Linux", "Simulation", "UserFiles"]),
    tests("APIServerTests", imports: ["APIServer", "RequestFuzz"], exclude: ["testdata"]),
    tests("APITests", imports: ["API"]),
    tests("BenchmarksTests", imports: ["Benchmarks"]),
    tests("CELTests", imports: ["CEL"]),
    tests("ClassroomTests", imports: ["Classroom", "Migration"], exclude: ["testdata"]),
    tests("ClientTests", imports: ["Client"]),
    tests("ClusterTests", imports: ["Cluster", "ManifestFuzz"]),
    tests("ContainerRuntimeTests", imports: ["ContainerRuntime", "ImageCatalog"]),
    tests("ControllerManagerTests", imports: ["APIServer", "ControllerManager", "Scheduler"]),
    tests("DNSTests", imports: ["DNS"]),
    tests("DownloadsTests", imports: ["Downloads"]),
    tests("EditorsTests", imports: ["Editors"]),
    tests("EncodingTests", imports: ["Digests", "Encoding"]),
    tests(
        "EtcdGRPCTests",
        imports: ["EtcdConformance", "EtcdGRPC", "RealEtcd"],
        exclude: ["testdata"]),
    tests("EtcdTests", imports: ["Etcd", "EtcdConformance"], exclude: ["testdata"]),
    tests("EtcdctlTests", imports: ["Etcdctl"], exclude: ["testdata"]),
    tests("GatewayTests", imports: ["Gateway", nioEmbedded]),
    tests("HostTerminalTests", imports: ["HostTerminal"]),
    tests("ImageCatalogTests", imports: ["ImageCatalog"]),
    tests("InteractionTests", imports: ["Interaction", "LabTestSupport"]),
    tests("JQTests", imports: ["JQ"], exclude: ["testdata"]),
    tests("KubectlTests", imports: ["Kubectl"]),
    tests("KubeletTests", imports: ["ImageCatalog", "Kubelet"]),
    tests("LabPromptTests", imports: ["LabPrompt", "LabTestSupport", "TerminalEditors"]),
    tests(
        "LabsTests",
        imports: ["Authoring", "JumpFuzz", "LabTestSupport", "Labs", "Migration"],
        exclude: ["routes", "testdata"]),
    tests("MachineTests", imports: ["Machine"]),
    tests("PKITests", imports: ["PKI"]),
    tests("PageBridgeTests", imports: ["PageBridge"]),
    tests("PageDataTests", imports: ["LabTestSupport", "PageData"]),
    tests("PatternsTests", imports: ["Patterns"]),
    tests("PlatformTests", imports: ["Platform"]),
    tests("PodNetworkTests", imports: ["PodNetwork"]),
    tests("PracticeTests", imports: ["LabTestSupport", "Practice"]),
    tests("PromQLTests", imports: ["PromQL"], exclude: ["testdata"]),
    tests("ProxyTests", imports: ["NodeTools", "Proxy"]),
    tests("REPLTests", imports: ["REPL"]),
    tests("RaftTests", imports: ["Raft", "RaftSimulation"], exclude: ["testdata"]),
    tests("SavedWorkTests", imports: ["LabTestSupport", "SavedWork"]),
    tests("SchedulerTests", imports: ["Scheduler"]),
    tests("SessionTests", imports: ["Session"], exclude: ["testdata"]),
    tests("SettingsTests", imports: ["Settings"]),
    tests("SimulationTests", imports: ["Simulation"]),
    tests("TemplateTests", imports: ["Template"], exclude: ["testdata"]),
    tests("TerminalEditorsTests", imports: ["TerminalEditors"]),
    tests("TidyTests"),
    tests("TranscriptTests", imports: ["Transcript"]),
    tests("TutorTests", imports: ["Authoring", "LabTestSupport", "Tutor"]),
    tests("UserFilesTests", imports: ["UserFiles"]),
    tests("UserlandTests", imports: ["Userland"], exclude: ["testdata"]),
]

/// The test targets that `Scripts/run-tests.py` has chosen; nil for all. SwiftPM links all test
/// targets into one program, so the others must be missing from the package to stay unbuilt.
let chosenNames = Context.environment["KUBARIUM_TESTS"]?.split(separator: ",").map(String.init)
let chosenTests = allTests.filter { !$0.isTest || chosenNames?.contains($0.name) ?? true }

let package = Package(
    name: "kubarium",
    products: [
        .executable(name: "kubarium", targets: ["kubarium"]),
        .executable(name: "kubarium-server", targets: ["kubarium-server"]),
    ],
    dependencies: libraries + (buildMode == nil ? [] : indirectLibraries),
    targets: [
        machinery, controlPlane, node, addOns, tools, world, teaching, workbench, development,
        chosenTests, [.plugin(name: "EmbedFiles", capability: .buildTool(), exclude: ["embed.sh"])],
    ].flatMap { $0 },
    swiftLanguageModes: [.v6]
)
