import Simulation
import TestSupport
import Testing

@testable import Machine
@testable import Userland

@Suite("resource limits of a learner's command line", .contained)
struct ShellLimitTests {
    @Test(
        "endless input exhausts the simulated program's memory, not Kubarium's",
        arguments: ["sort", "cat | wc", "gzip > /tmp/f", "tail -n 1", "sh"])
    func endlessInput(program: String) throws {
        let printed = try ShellMachine().transcript("yes $(seq -s, 3000) | \(program); echo $?")
        #expect(printed.contains("out of memory: Kubarium lets a program hold"))
    }

    @Test("if an endless writer is killed, its reader succeeds only if the data fits the limit")
    func killedWriter() throws {
        let machine = try ShellMachine()
        #expect(try machine.transcript("timeout 1 yes | wc -l").wholeMatch(of: /\d{7}\n/) != nil)
        let start = machine.simulation.now
        #expect(try machine.transcript("timeout 60 cat /dev/zero | md5sum").contains("hold 32 MB"))
        #expect(start.duration(to: machine.simulation.now).components.seconds == 60)
    }

    @Test(
        "an awk loop that can end, print or fail is really executed",
        arguments: [
            ("while (1) if (++i > 9) break; print i", "10"),
            ("for (;;) if (i++ == 5) exit 3", "[3]"),
            ("do { x = 1 / (5 - i++) } while (1)", "Division by zero"),
            ("while (0) {} print 7", "7"),
        ])
    func computedAwk(program: String, shown: String) throws {
        #expect(try ShellMachine().transcript("awk 'BEGIN {\(program)}'").contains(shown))
    }

    @Test("each write appends to a file until the file reaches its size limit")
    func endlessOutput() throws {
        let printed = try ShellMachine().transcript("yes > /tmp/f; echo $?; ls -l /tmp/f | wc -l")
        #expect(printed.contains("No space left on device"))
        #expect(printed.hasSuffix("1\n1\n"))
    }

    @Test("a command substitution ends when it exceeds the size limit of a word")
    func endlessSubstitution() throws {
        let machine = try ShellMachine()
        let start = machine.simulation.now
        let printed = try machine.transcript("for i in $(seq 1 100000000); do echo $i; done")
        #expect(printed.contains("word too long"))
        #expect(start.duration(to: machine.simulation.now) < .milliseconds(100))
    }

    @Test(
        "a script that runs itself is refused at once",
        arguments: ["bash b.sh", "exec bash b.sh", "sh -c \"bash b.sh\"", "env bash b.sh"])
    func endlessScript(line: String) throws {
        let machine = try ShellMachine()
        let start = machine.simulation.now
        let printed = try machine.transcript("echo '\(line)' > b.sh; bash b.sh; echo $?")
        #expect(printed.contains("nesting level exceeded") || printed.contains("fork"))
        #expect(!printed.hasSuffix("\n0\n"))
        #expect(start.duration(to: machine.simulation.now) < .seconds(1))
    }

    @Test("a script that sleeps may execute itself any number of times")
    func restartingScript() throws {
        let script = "sleep 1; [ $1 = 300 ] && exit 7; exec sh b.sh $(($1 + 1))"
        #expect(try ShellMachine().transcript("echo '\(script)' > b.sh; sh b.sh 1") == "[7]\n")
    }

    @Test("foreground commands add to workTime, and background commands do not")
    func workTime() throws {
        let machine = try ShellMachine()
        _ = try machine.transcript("sleep 100")
        #expect(machine.simulation.workTime < .milliseconds(10))
        _ = try machine.transcript("head -c 20000000 /dev/zero > /dev/null & wait")
        #expect(machine.simulation.workTime < .milliseconds(10))
        _ = try machine.transcript("head -c 20000000 /dev/zero > /dev/null")
        #expect(machine.simulation.workTime > .milliseconds(100))
    }

    @Test("seq counts up, down and in steps")
    func counting() throws {
        let printed = try ShellMachine().transcript(
            "seq 3; seq 2 -2 -4; seq -s, 8 11; seq 5 4; seq 1 0.5 2; seq 99999 | tail -n 1")
        #expect(printed == "1\n2\n3\n2\n0\n-2\n-4\n8,9,10,11\n1.0\n1.5\n2.0\n99999\n")
    }

    @Test(
        "an awk program ends even with extreme numbers or endlessly growing data",
        arguments: [
            ("print $(1e30) substr(\"abc\", sqrt(-1)) (2 ^ 1e30 > 1)", "abc1"),
            ("NF = 1e30; print NF", "10000"),
            ("printf \"%d%c.\", sqrt(-1), 1e30", "0"),
            ("print \"left\"; exit 1e30", "left"),
            ("s = \"a\"; while (1) s = s s", "awk: text too long"),
            ("s = \"a\"; while (1) gsub(/a+/, \"&&\", s)", "awk: text too long"),
            ("while (1) a[i++] = s = s \"abcdefgh\"", "awk: the program does not end"),
        ])
    func greedyAwk(program: String, shown: String) throws {
        let printed = try ShellMachine().transcript("awk 'BEGIN {\(program)}'")
        #expect(printed.contains(shown))
    }

    @Test("an error in an awk pattern is reported like an error in an action")
    func failingPattern() throws {
        let printed = try ShellMachine().transcript("echo a | awk '1 / 0'")
        #expect(printed.contains("awk: Division by zero"))
    }

    @Test("an awk expression that would overflow the stack is refused")
    func longExpression() throws {
        let sum = String(repeating: "1+", count: 60_000) + "1"
        let printed = try ShellMachine().transcript("awk 'BEGIN {print \(sum)}'")
        #expect(printed.contains("awk: program too long"))
    }

    @Test("bytes that are not a program are refused, and the shell ends")
    func randomBytes() throws {
        let machine = try ShellMachine()
        let random = machine.simulation.random("noise")
        let letters = Array("aeo01 $\"'`(){}[]|&;<>\\\n#~!*?=-".utf8)
        for _ in 0..<300 {
            let noise = (0..<40).map { _ in letters[random.int(in: 0..<letters.count)] }
            var parser = Parser(noise, dialect: .ash)
            var commands = 0
            do throws(SyntaxError) {
                while try parser.nextCommand() != nil { commands += 1 }
            } catch {}
            #expect(commands <= noise.count)
        }
    }

    @Test(
        "the shell refuses endless nesting",
        arguments: [
            "$(", "(", "{ ", "if ", "${x:-", "$((", "\"$(", "while ", "`\\`", "! ", "case ",
        ])
    func deepNesting(opening: String) throws {
        let text = String(repeating: opening, count: 5000)
        var parser = Parser(Array(text.utf8), dialect: .ash)
        #expect(throws: SyntaxError.self) { while try parser.nextCommand() != nil {} }
    }
}
