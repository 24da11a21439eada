import LabPrompt
import Tutor
import Foundation
import Labs

/// Writes to standard output and reports failures such as a full disk.
///
/// `print` buffers text and ignores write errors; `FileHandle` ends the process with a stack trace.
enum StandardOutput {
    /// Flushes the output that `print` has buffered. Call this method before the process ends.
    ///
    /// - Throws: If some of the output is lost.
    static func finish() throws(Failure) {
        if fflush(nil) != 0 { throw Failure(problem(errno), code: 1) }
    }

    /// Writes a session's output, including echoed input. If the write fails, the process exits
    /// with an error.
    static let show: @Sendable (LabSession.Shown) -> Void = { shown in
        switch shown {
        case .output(let bytes): write(bytes)
        case .echo(let text, _), .own(let text): write(Array(text.utf8))
        }
    }

    private static func write(_ bytes: [UInt8]) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                Foundation.write(STDOUT_FILENO, $0.baseAddress, $0.count)
            }
            if count > 0 {
                rest = rest.dropFirst(count)
            } else if errno == EAGAIN {
                // Standard output is non-blocking, so wait until it accepts more data.
                var ready = pollfd(fd: STDOUT_FILENO, events: Int16(POLLOUT), revents: 0)
                _ = poll(&ready, 1, -1)
            } else if errno != EINTR {
                // Print no message if the reader has closed the pipe, as `head` does.
                if errno != EPIPE { StandardError.write("kubarium: \(problem(errno))\n") }
                exit(1)
            }
        }
    }

    private static func problem(_ code: Int32) -> String {
        "standard output cannot be written: \(String(cString: strerror(code)).lowercased())"
    }
}
