import CPlatform
import Glibc

/// Makes `malloc` use huge pages, which reduces TLB misses in a large or served cluster.
///
/// Linux usually provides huge pages only on request, and glibc requests them only if an environment variable is set.
/// So this type grows the heap once, requests huge pages for that range, and keeps the range. Pages that are never
/// written use no memory. If a step fails, `malloc` works as before.
///
/// A small cluster does not use huge pages, because its process may be forked, and each copy would need more memory.
package enum LargeHeap {
    /// The maximum size of the prepared heap, in bytes. The size is otherwise a quarter of the machine's memory.
    private static let bytesMax = 4 << 30
    /// The size in bytes of the largest block that is allocated from the heap. This is glibc's maximum.
    private static let blockBytesMax: Int32 = 32 << 20

    /// Prepares the main thread's heap, and must be called on that thread. Later calls do nothing.
    package static func prepare() { _ = prepared }

    private static let prepared: Void = {
        let memory = sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE))
        let bytes = min(bytesMax, memory / 4)
        // Never shrink the heap. Allocate even large blocks, such as long responses, from the heap.
        mallopt(M_TRIM_THRESHOLD, -1)
        mallopt(M_MMAP_THRESHOLD, blockBytesMax)
        mallopt(M_MMAP_MAX, 0)
        defer { mallopt(M_MMAP_MAX, .max) }
        guard let block = valloc(bytes) else { return }
        madvise(block, bytes, MADV_HUGEPAGE)
        free(block)
    }()
}
