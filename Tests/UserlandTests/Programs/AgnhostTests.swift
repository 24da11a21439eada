import Simulation
import TestSupport
import Testing

@testable import Machine
@testable import Userland

@Suite("agnhost", .contained)
struct AgnhostTests {
    private func run(_ box: ShellMachine, _ words: [String]) async throws -> String {
        let sink = CollectingSink(box.simulation)
        let process = try box.start(words, output: sink, error: sink)
        let code = try await process.wait()
        return sink.text + (code == 0 ? "" : "[\(code)]")
    }

    @Test("netexec describes itself and its caller, and exits on request")
    func netexec() throws {
        let box = try ShellMachine()
        try box.simulation.run {
            let log = CollectingSink(box.simulation)
            let server = try box.start(
                ["agnhost", "netexec", "--http-port=81"], output: log, error: log)
            try await box.simulation.sleep(for: .seconds(1))
            for (path, expected) in [
                ("/hostname", "box"), ("/echo?msg=a%20b+c", "a b c"), ("/healthz", ""),
                ("/header?key=X-A", "1"), ("/nothing", "404 page not found\n"),
            ] {
                #expect(
                    try await run(box, ["curl", "-s", "-H", "X-A: 1", "localhost:81" + path])
                        == expected, "\(path)")
            }
            let client = try await run(box, ["curl", "-s", "localhost:81/clientip"])
            #expect(client.hasPrefix("127.0.0.1:"))
            let code = ["curl", "-s", "-o", "/dev/null", "-w", "%{http_code}"]
            #expect(try await run(box, code + ["localhost:81/echo?code=503"]) == "503")
            // The server does not send an invalid status, and does not listen on an invalid port.
            #expect(try await run(box, ["curl", "-s", "localhost:81/echo?code=-1"]) == "[52]")
            let refused = try await run(box, ["agnhost", "netexec", "--http-port=99999999"])
            #expect(refused.hasSuffix("listen tcp: address 99999999: invalid port\n[1]"))
            _ = try await run(box, ["curl", "-s", "localhost:81/exit?code=3"])
            #expect(try await server.wait() == 3)
            #expect(log.text.contains("Started HTTP server on port 81\n"))
        }
    }

    @Test("serve-hostname serves its name over both TCP and UDP")
    func hostnames() throws {
        let box = try ShellMachine()
        try box.simulation.run {
            let log = CollectingSink(box.simulation)
            _ = try box.start(
                ["agnhost", "serve-hostname", "--http=false", "--tcp", "--udp"],
                output: log, error: log)
            try await box.simulation.sleep(for: .seconds(1))
            for way in ["-t", "-u"] {
                let asked = "echo hostName | nc \(way) -w 2 localhost 9376"
                #expect(try await run(box, ["sh", "-c", asked]) == "box", "\(way)")
            }
        }
    }

    @Test("liveness is healthy for ten seconds; servers exit on SIGTERM")
    func liveness() throws {
        let box = try ShellMachine()
        try box.simulation.run {
            let sink = CollectingSink(box.simulation)
            let server = try box.start(["agnhost", "liveness"], output: sink, error: sink)
            let code = [
                "curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "localhost:8080/healthz",
            ]
            try await box.simulation.sleep(for: .seconds(1))
            #expect(try await run(box, code) == "200")
            try await box.simulation.sleep(for: .seconds(10))
            #expect(try await run(box, code) == "500")
            // The exit code is 2, as for a Go program without a handler, and not 128 + 15.
            server.signal(.terminate)
            #expect(try await server.wait() == 2)
            // A program that replaces the shell gets the signal, and frees its port on exit.
            for (words, code) in [
                (["pause"], Int32(0)), (["nginx", "-g", "daemon off;"], 0), (["sleep", "99"], 143),
                (["sh", "-c", "trap : TERM; exec nginx -g 'daemon off;'"], 0),
                (["nginx", "-g", "daemon off;"], 0),
            ] {
                let process = try box.start(words, output: sink, error: sink)
                try await box.simulation.sleep(for: .seconds(1))
                process.signal(.terminate)
                #expect(try await process.wait() == code, "\(words)")
            }
        }
    }

    @Test("mounttest reports on files in upstream's fixed order")
    func mounts() throws {
        let box = try ShellMachine()
        try box.machine.files.makeDirectory("/v")
        try box.machine.files.setMode("/v", 0o1777)
        try box.machine.files.write("/v/a", "text\n".bytes, mode: 0o640)
        try box.simulation.run {
            #expect(
                try await run(
                    box,
                    [
                        "agnhost", "mounttest", "--file_content=/v/a", "--file_mode=/v",
                        "--file_perm=/v/a", "--new_file_0666=/v/b",
                    ])
                    == "content of file \"/v/b\": mount-tester new file\n\n"
                    + "mode of file \"/v\": dtrwxrwxrwx\nperms of file \"/v/a\": -rw-r-----\n"
                    + "content of file \"/v/a\": text\n\n")
            #expect(
                try await run(box, ["agnhost", "mounttest", "--file_content=/none"])
                    == "error reading file \"/none\": no such file or directory\n[1]")
            #expect(
                try await run(box, ["agnhost", "entrypoint-tester", "a", "b"])
                    == "[agnhost entrypoint-tester a b]\n")
            #expect(
                try await run(box, ["agnhost", "fake-gitserver"])
                    == "agnhost: the command \"fake-gitserver\" is not supported by Kubarium's image\n[1]"
            )
            let lines = try await run(
                box, ["agnhost", "logs-generator", "--log-lines-total", "3", "--run-duration=3s"])
            #expect(lines.split(separator: "\n").count == 3)
        }
    }

    @Test("netexec with --udp-port -1 opens no UDP port")
    func withoutDatagrams() throws {
        let box = try ShellMachine()
        try box.simulation.run {
            let log = CollectingSink(box.simulation)
            _ = try box.start(
                ["agnhost", "netexec", "--http-port", "81", "--udp-port", "-1"], output: log,
                error: log)
            try await box.simulation.sleep(for: .seconds(1))
            #expect(log.text.contains("Started HTTP server on port 81\n"))
            #expect(!log.text.contains("UDP"))
        }
    }

    @Test("netexec calls other servers over HTTP and UDP, and runs commands")
    func dial() throws {
        let box = try ShellMachine()
        try box.simulation.run {
            let sink = CollectingSink(box.simulation)
            _ = try box.start(
                ["agnhost", "netexec", "--http-port=81", "--udp-port=82"], output: sink, error: sink
            )
            try await box.simulation.sleep(for: .seconds(1))
            for (question, expected) in [
                (
                    "dial?host=127.0.0.1&port=81&request=hostname&tries=2",
                    #"{"responses":["box","box"]}"#
                ),
                (
                    "dial?host=127.0.0.1&port=82&protocol=udp&request=echo%20a",
                    #"{"responses":["a"]}"#
                ),
                ("shell?cmd=echo%20hi%3Bexit%204", #"{"error":"exit status 4","output":"hi\n"}"#),
            ] {
                #expect(try await run(box, ["curl", "-s", "127.0.0.1:81/" + question]) == expected)
            }
            let refused = try await run(
                box, ["curl", "-s", "127.0.0.1:81/dial?host=127.0.0.1&port=9&request=x"])
            #expect(refused.contains("connect: connection refused"))
            #expect(
                try await run(box, ["sh", "-c", "echo hostName | nc -u -w 1 127.0.0.1 82"]) == "box"
            )
            // The server also responds to input that is not HTTP. Tests use that response to check a connection.
            #expect(
                try await run(box, ["sh", "-c", "echo hostName | nc -w 1 127.0.0.1 81"])
                    .hasSuffix("400 Bad Request"))
            #expect(
                try await run(box, ["agnhost", "connect", "127.0.0.1:9"]) == "REFUSED\n[1]")
        }
    }

    @Test("a guestbook's replica follows its primary")
    func guestbook() throws {
        let box = try ShellMachine()
        try box.machine.files.write(
            "/etc/hosts", "127.0.0.1 agnhost-primary agnhost-replica\n".bytes)
        try box.simulation.run {
            let sink = CollectingSink(box.simulation)
            for words in [["--http-port=6379"], ["--http-port=80", "--backend-port=6379"]] {
                _ = try box.start(["agnhost", "guestbook"] + words, output: sink, error: sink)
            }
            try await box.simulation.sleep(for: .seconds(1))
            let page = "127.0.0.1/guestbook?key=messages&cmd="
            #expect(try await run(box, ["curl", "-s", page + "get"]) == #"{"data":""}"#)
            #expect(
                try await run(box, ["curl", "-s", page + "set&value=Hi"])
                    == #"{"message":"Updated"}"#)
            #expect(try await run(box, ["curl", "-s", page + "get"]) == #"{"data":"Hi"}"#)
        }
    }
}
