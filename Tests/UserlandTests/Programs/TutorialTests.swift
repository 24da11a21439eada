import Simulation
import TestSupport
import Testing

@testable import Machine
@testable import Userland

@Suite("The programs of tutorials", .contained)
struct TutorialTests {
    @Test(
        "redis stores strings, numbers and lists, and expires keys",
        arguments: [
            ("SET name alice; GET name; GET nobody", "OK\nalice\n\n"),
            ("INCR hits; INCRBY hits 4; DECR hits; TYPE hits", "1\n5\n4\nstring\n"),
            ("SET name alice; INCR name", "OK\nERR value is not an integer or out of range\n"),
            (
                "RPUSH jobs a b c; LPUSH jobs z; LRANGE jobs 0 -1; LPOP jobs; LLEN jobs",
                "3\n4\nz\na\nb\nc\nz\n3\n"
            ),
            ("SET s v EX 100; TTL s; PERSIST s; TTL s; TTL t", "OK\n100\n1\n-1\n-2\n"),
            ("SET s v NX; SET s w NX; GET s; DEL s t; EXISTS s", "OK\n\nv\n1\n0\n"),
            ("GET", "ERR wrong number of arguments for 'get' command\n"),
            ("XADD a b c", "ERR the command 'XADD' is not supported by Kubarium\n"),
            ("CONFIG GET maxmemory*", "maxmemory\n2097152\nmaxmemory-policy\nallkeys-lru\n"),
            (
                "EXPIRE a -9223372036854775808; SET n 9223372036854775807; INCR n",
                "0\nOK\nERR increment or decrement would overflow\n"
            ),
        ])
    func redis(commands: String, answers: String) throws {
        let typed = commands.split(separator: ";").joined(separator: "\n")
        let script = """
            printf 'maxmemory 2mb\\nmaxmemory-policy allkeys-lru\\n' > redis.conf
            redis-server redis.conf > log &
            sleep 1; printf '\(typed)\\n' | redis-cli
            """
        #expect(try ShellMachine().transcript(script) == answers)
    }

    @Test("redis restores its data after a shutdown and a restart")
    func persistence() throws {
        let script = """
            mkdir /data; redis-server > log & sleep 1
            redis-cli SET name alice > first; redis-cli EXPIRE name 60 > second
            kill $!; wait; redis-server > log & sleep 1
            redis-cli GET name; redis-cli TTL name
            """
        let shown = try ShellMachine().transcript(script)
        #expect(shown == "alice\n59\n")
    }

    @Test("a program started with exec receives signals, and frees its port on exit")
    func replaced() throws {
        let script = """
            sh -c 'exec nginx -g "daemon off;"' 2> log & sleep 1; kill $!; wait $!; echo $?
            nginx > log 2>&1 & sleep 1; curl -s -o page -w '%{http_code}' localhost
            """
        let shown = try ShellMachine().transcript(script)
        #expect(shown == "0\n404%\n")
    }

    @Test("redis requires its password")
    func password() throws {
        let script = """
            redis-server --requirepass secret > log & sleep 1
            redis-cli GET a; redis-cli -a wrong GET a; redis-cli -a secret SET a b
            """
        #expect(
            try ShellMachine().transcript(script)
                == "NOAUTH Authentication required.\nNOAUTH Authentication required.\nOK\n")
    }

    @Test(
        "a tutorial server names itself in its response",
        arguments: [
            ("hello-app-2", 8080, "Hello, world!\nVersion: 2.0.0\nHostname: box\n"),
            ("bootcamp-1", 8080, "Hello Kubernetes bootcamp! | Running on: box | v=1\n"),
            ("kubia-v2", 8080, "This is v2 running in pod box\n"),
            ("http-echo -text=banana", 5678, "banana\n"),
        ])
    func greetings(command: String, port: Int, answer: String) throws {
        let script = "\(command) > log 2>&1 & sleep 1; curl -s localhost:\(port)"
        #expect(try ShellMachine().transcript(script) == answer)
    }

    @Test("the third version of kubia fails on its fifth request and all later ones")
    func faulty() throws {
        let script = """
            kubia-v3 > log & sleep 1
            for i in 1 2 3 4 5; do curl -s -o answer -w '%{http_code} ' localhost:8080; done; cat answer
            """
        #expect(
            try ShellMachine().transcript(script)
                == "200 200 200 200 500 Some internal error has occurred! This is pod box\n")
    }

    @Test(
        "perl's bpi computes pi and rounds the last digit",
        arguments: [(1, "3"), (5, "3.1416"), (20, "3.1415926535897932385")])
    func pi(count: Int, digits: String) throws {
        let command = "perl -Mbignum=bpi -wle 'print bpi(\(count))'"
        #expect(try ShellMachine().transcript(command) == digits + "\n")
    }

    @Test("2000 digits of pi are correct too")
    func longPi() {
        // Source: the "Feynman point", six nines that start at the 762nd decimal place.
        let digits = Pi.digits(2000)
        #expect(digits.count == 2001)
        #expect(digits.dropFirst(2 + 761).prefix(6) == "999999")
    }
}
