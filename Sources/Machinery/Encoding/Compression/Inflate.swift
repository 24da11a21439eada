import CZlib

/// Expands DEFLATE streams (RFC 1951) with zlib, up to a limit on the size of the result.
package enum Inflate {
    /// Why bytes cannot be expanded.
    package enum Failure: Error, Hashable, Sendable {
        /// The input ends before the last block is complete.
        case truncated
        /// The input is not valid DEFLATE data.
        case invalid
        /// The result would be larger than the caller allows.
        case tooLarge
    }

    /// The most bytes that one call to zlib may write.
    private static let pieceBytes = 32_768

    /// Expands the stream that begins at `offset` of `bytes`.
    ///
    /// Returns the result and the offset of the first byte after the stream.
    package static func expand(_ bytes: [UInt8], from offset: Int = 0, limit: Int) throws(Failure)
        -> (output: [UInt8], end: Int)
    {
        let (output, unread) = try run(bytes.dropFirst(offset), window: [], limit: limit)
        guard let unread else { throw .truncated }
        return (output, bytes.count - unread)
    }

    /// Expands the next blocks of a stream whose sender flushes after each message.
    ///
    /// `window` is the stream's earlier output, or the stream's initial dictionary.
    package static func expandBlocks(
        _ bytes: [UInt8], from offset: Int = 0, after window: [UInt8], limit: Int
    ) throws(Failure) -> [UInt8] {
        try run(bytes.dropFirst(offset), window: window, limit: limit).output
    }

    /// The result's `unread` is the number of bytes after the last block; nil if the input ended too early.
    private static func run(_ input: ArraySlice<UInt8>, window: [UInt8], limit: Int) throws(Failure)
        -> (output: [UInt8], unread: Int?)
    {
        // Allocated separately, because zlib stores the address of the stream.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        defer { stream.deallocate() }
        stream.initialize(to: z_stream())
        guard czlib_begin_inflate(stream) == Z_OK else { throw .tooLarge }
        defer { inflateEnd(stream) }
        if !window.isEmpty { inflateSetDictionary(stream, window, UInt32(window.count)) }
        var output = [UInt8]()
        var status = Z_OK
        input.withUnsafeBufferPointer { input in
            stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
            stream.pointee.avail_in = UInt32(clamping: input.count)
            while status == Z_OK, output.count <= limit {
                output += [UInt8](unsafeUninitializedCapacity: pieceBytes) { piece, count in
                    stream.pointee.next_out = piece.baseAddress
                    stream.pointee.avail_out = UInt32(pieceBytes)
                    status = inflate(stream, Z_SYNC_FLUSH)
                    count = pieceBytes - Int(stream.pointee.avail_out)
                }
            }
        }
        guard output.count <= limit else { throw .tooLarge }
        guard status == Z_STREAM_END || status == Z_BUF_ERROR else { throw .invalid }
        return (output, status == Z_STREAM_END ? Int(stream.pointee.avail_in) : nil)
    }
}
