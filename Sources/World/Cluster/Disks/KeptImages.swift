import ContainerRuntime
import Encoding
import Machine
import Simulation

/// The images of the registry, of each node's runtime and of `docker`, as rows of a `DiskFile`.
///
/// A built-in image is stored by name only. The files of any other image are stored as a layer: the
/// differences from its built-in base image. Images with the same files share a layer.
struct KeptImages {
    /// The stored state of one `ImageStore`.
    private struct StoreRows {
        /// The store's `imageChangeCount` at the last update.
        var changeCount: Int?
        /// The digests of this store's preloaded images, which a fresh cluster already has. Those images need no rows.
        var preloaded: [ImageReference: String] = [:]
        /// Each row's value and layer, by the image's name.
        var rows: [String: (value: [UInt8], layer: Int?)] = [:]
    }

    private static let storePrefix = "images of "
    private static func store(ofLayer number: Int) -> String { "layer \(number)" }

    private let registry: ImageRegistry
    private let simulation: Simulation
    /// The rows of each image store. Machines absent in this run are included, so that their layers are not deleted.
    private var stores: [String: StoreRows] = [:]
    /// The files of the layers that this run has restored or stored.
    private var layers: [Int: FileSystem] = [:]

    /// Indexes the stored rows. No image store is changed.
    init(
        _ rows: [String: [DiskFile.Row]], registry: ImageRegistry, _ simulation: Simulation
    ) throws {
        self.registry = registry
        self.simulation = simulation
        for (store, rows) in rows where store.hasPrefix(Self.storePrefix) {
            let owner = String(store.dropFirst(Self.storePrefix.count))
            for row in rows {
                let layer = try ImageRecord(wireBytes: row.value).own?.layer
                stores[owner, default: StoreRows()].rows[row.name] = (row.value, layer)
            }
        }
    }

    /// Whether any image that belongs to `owner` is stored.
    func hasImages(of owner: String) -> Bool { stores[owner]?.rows.isEmpty == false }

    /// Adds the images that were saved for `owner` to `store`, which is that owner's image store in a fresh cluster.
    mutating func restore(
        _ store: any ImageStore, of owner: String, from rows: [String: [DiskFile.Row]]
    ) throws {
        stores[owner, default: StoreRows()].preloaded = store.storedImages.mapValues(\.digest)
        for row in rows[Self.storePrefix + owner] ?? [] {
            guard let name = ImageReference(row.name),
                let image = try image(ImageRecord(wireBytes: row.value), rows)
            else { continue }
            store.store(image, under: name)
        }
        stores[owner]?.changeCount = store.imageChangeCount
    }

    /// Returns nil for a built-in image that this release does not include.
    private mutating func image(
        _ record: ImageRecord, _ rows: [String: [DiskFile.Row]]
    ) throws -> Image? {
        var base = record.base.flatMap(registry.builtInImage)
        guard let own = record.own else {
            base?.reference = record.reference
            return base
        }
        let files =
            layers[own.layer] ?? FileSystem(copying: base?.files ?? FileSystem(simulation))
        if layers.updateValue(files, forKey: own.layer) == nil {
            try files.restore(FileRows.records(in: rows[Self.store(ofLayer: own.layer)] ?? []))
        }
        var image = Image(
            record.reference, sizeBytes: own.sizeBytes, config: own.config, files: files)
        image.digest = own.digest
        image.base = record.base
        image.config.volumes = base?.config.volumes ?? []
        image.history = own.history
        return image
    }

    /// Whether `store` is unchanged since the last `update` or `restore`. O(1).
    func isCurrent(with store: any ImageStore, of owner: String) -> Bool {
        stores[owner]?.changeCount == store.imageChangeCount
    }

    /// Returns the edits that bring the rows of `owner` up to date with its `store`.
    mutating func update(to store: any ImageStore, of owner: String) -> [DiskFile.Edit] {
        var edits: [DiskFile.Edit] = []
        let old = stores[owner] ?? StoreRows()
        let place = Self.storePrefix + owner
        var shelf = StoreRows(changeCount: store.imageChangeCount, preloaded: old.preloaded)
        for (reference, image) in store.storedImages.sorted(by: { "\($0.key)" < "\($1.key)" })
        where old.preloaded[reference] != image.digest {
            let name = reference.description
            let record = record(of: image, &edits)
            let value = record.wireBytes
            shelf.rows[name] = (value, record.own?.layer)
            if old.rows[name]?.value != value {
                edits.append(.set(store: place, .init(name: name, part: 0, value: value)))
            }
        }
        for name in old.rows.keys.sorted() where shelf.rows[name] == nil {
            edits.append(.drop(store: place, name: name))
        }
        stores[owner] = shelf
        let released = Set(old.rows.values.compactMap(\.layer))
            .subtracting(shelf.rows.values.compactMap(\.layer))
        for number in released.isEmpty ? [] : released.subtracting(usedLayers).sorted() {
            layers[number] = nil
            edits.append(.dropTree(store: Self.store(ofLayer: number), path: "/"))
        }
        return edits
    }

    private var usedLayers: [Int] { stores.values.flatMap { $0.rows.values.compactMap(\.layer) } }

    /// Adds the rows of the image's layer to `edits` if the layer is new.
    private mutating func record(of image: Image, _ edits: inout [DiskFile.Edit]) -> ImageRecord {
        var record = ImageRecord(reference: image.reference, base: image.base)
        let base = image.base.flatMap(registry.builtInImage)
        if base?.digest == image.digest, base?.files === image.files { return record }
        let known = layers.first { $0.value === image.files }?.key
        let number = known ?? ((usedLayers + layers.keys).max() ?? 0) + 1
        if known == nil {
            layers[number] = image.files
            var overlay = FileOverlay(base: base?.files ?? FileSystem(simulation))
            edits += FileRows.edits(
                overlay.update(to: image.files), in: Self.store(ofLayer: number))
        }
        record.own = .init(
            layer: number, digest: image.digest, sizeBytes: image.sizeBytes, config: image.config,
            history: image.history)
        return record
    }
}
