package import Phrases
package import Simulation

extension GapLog.Entry {
    /// One sentence that names the missing feature, and where it was needed.
    package var phrase: Phrase {
        guard let place else {
            return host.isEmpty ? what : Phrase("on {0}: {1}", "在 {0} 上：{1}", Phrase(host), what)
        }
        return Phrase("\(place.file), line \(place.line): ", "\(place.file) 第 \(place.line) 行：")
            + what
    }

    private var what: Phrase {
        switch gap {
        case .refusal(let line): Phrase(String(line.trimmingPrefix("-bash: ")))
        case .address(let address):
            Phrase(
                "\(address) is not in Kubarium's simulated Internet, though the real one may have it",
                "Kubarium 的模拟互联网中没有 \(address)（真实的互联网上可能有）")
        case .version(let address, let delivered):
            Phrase(
                "for \(address), Kubarium's simulated Internet has delivered version \(delivered)",
                "对于 \(address)，Kubarium 的模拟互联网提供的是 \(delivered) 版")
        case .package(let name):
            Phrase(
                "Kubarium's hosts do not have the program or package \(name)",
                "Kubarium 的主机没有程序或软件包 \(name)")
        case .image(let name):
            Phrase(
                "\(name) is not in Kubarium's registries, though the real ones may have it",
                "Kubarium 的镜像仓库中没有 \(name)（真实的仓库里可能有）")
        case .standIn(let name):
            Phrase("Kubarium has only a simpler stand-in for \(name)", "Kubarium 只有简化的替代品：\(name)")
        case .setting(let name, let owner):
            Phrase("\(owner): accepted, not simulated: \(name)", "\(owner)：已接受，但没有模拟：\(name)")
        }
    }

    /// Whether the prompt and `why` report this gap with a separate message.
    package var isToldElsewhere: Bool {
        switch gap {
        case .image, .setting, .standIn: true
        case .refusal, .address, .version, .package: false
        }
    }

    /// Whether this gap is so minor that it is reported only after a failure.
    package var isSlight: Bool { if case .standIn = gap { true } else { false } }

    /// Whether `output` already contains the message about this gap.
    package func isShown(in output: [String]) -> Bool {
        switch gap {
        case .refusal(let text): output.contains { $0.contains(text) }
        case .package(let name): output.contains { $0.contains("locate package \(name);") }
        case .setting(let name, _): output.contains { $0.contains("the effect of \(name)=") }
        case .address, .version, .image, .standIn: false
        }
    }
}

extension [GapLog.Entry] {
    /// The entries without duplicates. An entry for a missing package is dropped if a refusal names the same package.
    package var withoutRepeats: Self {
        filter { entry in
            guard case .package(let name) = entry.gap else { return true }
            return !contains {
                if case .refusal(let line) = $0.gap {
                    line.contains("\(name): not supported")
                } else {
                    false
                }
            }
        }
    }
}
