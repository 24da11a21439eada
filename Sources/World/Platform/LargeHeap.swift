import CPlatform
import Glibc

/// Makes `malloc` use huge pages, which reduces TLB misses in a large or served cluster.
///
/// Linux usually gives huge pages only to memory that asks for them, and glibc asks only if an
/// environment variable says so. So this grows the heap once, asks for that range, and keeps it.
/// Pages that are never written take no memory. If a step fails, `malloc` works as before.
///
/// A small cluster does not use this, because its process may be forked, and each copy would need more memory.
package enum LargeHeap {
    /// The most bytes to prepare. Below this limit, a quarter of the machine's memory is prepared.
    private static let bytesMax = 4 << 30
    /// The largest block that comes from the heap, which is glibc's maximum. Unit: bytes.
    private static let blockBytesMax: Int32 = 32 << 20

    /// Does nothing after the first call. Call it on the main thread, whose heap it prepares.
    package static func prepare() { _ = prepared }

    private static let prepared: Void = {
        let memory = sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE))
        let bytes = min(bytesMax, memory / 4)
        // Never shrink the heap, and also use it for large blocks such as long responses.
        mallopt(M_TRIM_THRESHOLD, -1)
        mallopt(M_MMAP_THRESHOLD, blockBytesMax)
        mallopt(M_MMAP_MAX, 0)
        defer { mallopt(M_MMAP_MAX, .max) }
        guard let block = valloc(bytes) else { return }
        madvise(block, bytes, MADV_HUGEPAGE)
        free(block)
    }()
}
