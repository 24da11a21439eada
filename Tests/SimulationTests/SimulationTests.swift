import Dispatch
import Foundation
import Simulation
import TestSupport
import Testing

@Suite("Simulation", .contained)
struct SimulationTests {
    @Test("time moves only when nothing can run, and sleepers wake in order")
    func sleepersWakeInOrder() throws {
        let simulation = Simulation(seed: 1)
        let log = Confined(simulation, [String]())
        let start = simulation.now
        try simulation.run {
            await withTaskGroup(of: Void.self) { group in
                for (name, seconds) in [("c", 3), ("a", 1), ("b", 2), ("also a", 1)] {
                    group.addTask {
                        try? await simulation.sleep(for: .seconds(seconds))
                        log.value.append("\(name)@\(start.duration(to: simulation.now))")
                    }
                }
            }
        }
        #expect(
            log.value == ["a@1.0 seconds", "also a@1.0 seconds", "b@2.0 seconds", "c@3.0 seconds"])
    }

    @Test("the order and number of jobs are the same whether an answer comes late or at once")
    func standsStill() {
        let runs = [false, true].map { isLate in
            let simulation = Simulation(seed: 1)
            let log = Confined(simulation, [String]())
            let deliver = Confined<(@Sendable (String) -> Void)?>(simulation, nil)
            simulation.spawn("asks") {
                let answer = await simulation.standStill {
                    if isLate { deliver.value = $0 } else { $0("answer") }
                }
                log.value.append(answer)
            }
            simulation.spawn("other") { log.value.append("other") }
            let start = simulation.now
            simulation.advance(to: start.advanced(by: .seconds(1)))
            #expect((simulation.now == start && log.value.isEmpty) == isLate)
            deliver.value?("answer")
            simulation.advance(to: start.advanced(by: .seconds(1)))
            #expect(log.value == ["answer", "other"])
            return simulation.jobs
        }
        #expect(runs[0] == runs[1])
    }

    @Test("a cancelled sleeper wakes at once")
    func cancelledSleeper() throws {
        let simulation = Simulation(seed: 1)
        let start = simulation.now
        let woke = try simulation.run {
            let task = simulation.spawn("sleeper", returning: Bool.self) {
                do { try await simulation.sleep(for: .hours(1)) } catch { return true }
                return false
            }
            try await simulation.sleep(for: .seconds(5))
            task.cancel()
            return await task.value
        }
        #expect(woke)
        #expect(start.duration(to: simulation.now) == .seconds(5))
    }

    @Test("a run that can never finish throws SimulationStalled")
    func stalled() {
        let simulation = Simulation(seed: 1)
        #expect(throws: SimulationStalled.self) {
            try simulation.run {
                try await WaitQueue(simulation).wait()
            }
        }
    }

    @Test("a full pipe blocks its writer, and writing to a closed pipe fails")
    func pipes() throws {
        let simulation = Simulation(seed: 1)
        let pipe = BytePipe(simulation, capacity: 4)
        let read = try simulation.run { () async throws -> [[UInt8]] in
            let writer = simulation.spawn("writer", returning: Bool.self) {
                do {
                    try await pipe.write([1, 2, 3, 4, 5, 6])
                    try await pipe.write([7])
                    try await pipe.write([8, 9, 10, 11, 12])
                } catch { return true }
                return false
            }
            var chunks: [[UInt8]] = []
            while chunks.joined().count < 7, let chunk = try await pipe.read(upTo: 3) {
                chunks.append(chunk)
            }
            pipe.closeReading()
            #expect(await writer.value)
            return chunks
        }
        #expect(Array(read.joined()).prefix(7) == [1, 2, 3, 4, 5, 6, 7])
    }

    @Test("work that another thread injects runs inside the simulation")
    func injected() throws {
        let simulation = Simulation(seed: 1)
        let mailbox = Mailbox<Int>(simulation)
        simulation.inject { mailbox.send(42) }
        #expect(try simulation.run { try await mailbox.next() } == 42)
    }

    @Test("work that arrives while the simulation is not being driven is reported")
    func foreignWork() throws {
        let simulation = Simulation(seed: 1)
        let calls = Confined(simulation, 0)
        simulation.onForeignWork { calls.value += 1 }
        simulation.inject {}
        #expect(calls.value == 1)
        try simulation.run {
            simulation.spawn("inside") {}
            await simulation.yield()
        }
        // `run` itself starts its task before it drives.
        #expect(calls.value == 2)
        simulation.onForeignWork(nil)
    }

    @Test("an endless stream of outside requests does not starve a timer")
    func flood() {
        let simulation = Simulation(seed: 1)
        let requests = Confined(simulation, 0)
        let isFired = Confined(simulation, false)
        simulation.spawn("timer") {
            isFired.value = (try? await simulation.sleep(for: .seconds(1))) != nil
        }
        simulation.settle()
        // Each request is answered only when the next one is there.
        @Sendable func request() {
            requests.value += 1
            let next = DispatchSemaphore(value: 0)
            Thread.detachNewThread {
                simulation.inject { request() }
                next.signal()
            }
            next.wait()
        }
        simulation.inject { request() }
        let end = simulation.now.advanced(by: .seconds(1))
        simulation.advance(to: end, admittingOnce: true) { requests.value > 100 }
        #expect(isFired.value)
        #expect(requests.value == 1)
    }

    @Test("outside work that arrives during a pause runs at the new instant, not in the past")
    func arrivalsRunNow() {
        let simulation = Simulation(seed: 1)
        let seen = Confined<SimulatedInstant?>(simulation, nil)
        simulation.inject { seen.value = simulation.now }
        let end = simulation.now.advanced(by: .seconds(1))
        simulation.advance(to: end, admittingOnce: true) { false }
        #expect(seen.value == end)
    }

    @Test("while time is held, `admittingOnce` runs outside work and returns without waiting")
    func admitsWhileHeld() {
        let simulation = Simulation(seed: 1)
        let start = simulation.now
        let seen = Confined<SimulatedInstant?>(simulation, nil)
        simulation.holdTime()
        defer { simulation.releaseTime() }
        simulation.inject { seen.value = simulation.now }
        simulation.advance(to: start.advanced(by: .seconds(1)), admittingOnce: true) { false }
        #expect(seen.value == start)
        #expect(simulation.now == start)
    }

    @Test("time stands still while the outside world is asked, and goes on after its answer")
    func outside() async throws {
        try await onOwnThread {
            let simulation = Simulation(seed: 1)
            let start = simulation.now
            let ticks = Confined(simulation, 0)
            simulation.spawn("clock") {
                while (try? await simulation.sleep(for: .seconds(1))) != nil { ticks.value += 1 }
            }
            let answer = try simulation.run {
                let answer = await simulation.outside { () async -> Int in
                    try? await Task.sleep(for: .milliseconds(20))
                    return 42
                }
                #expect(simulation.now == start && ticks.value == 0)
                try await simulation.sleep(for: .seconds(3))
                return answer
            }
            #expect(answer == 42)
            #expect(simulation.now == start.advanced(by: .seconds(3)))
        }
    }

    @Test("a call to the outside world is cancelled with the task that made it")
    func outsideCancelled() async throws {
        try await onOwnThread {
            let simulation = Simulation(seed: 1)
            let task = simulation.spawn("question", returning: Bool.self) {
                await simulation.outside { () async -> Bool in
                    do { try await Task.sleep(for: .seconds(60)) } catch { return true }
                    return false
                }
            }
            let wasCancelled = try simulation.run {
                await simulation.yield()
                task.cancel()
                return await task.value
            }
            #expect(wasCancelled)
        }
    }

    @Test("a task carries the name that it was started under")
    func taskNames() throws {
        let simulation = Simulation(seed: 1)
        let name = try simulation.run {
            await simulation.spawn("etcd lease", returning: String?.self) { Task.name }.value
        }
        #expect(name == "etcd lease")
    }

    @Test("each restart with one seed gets different, but reproducible, random numbers")
    func lives() {
        let uids = [0, 1, 2, 2].map { Simulation(seed: 7, life: $0).random("uids").uuid() }
        #expect(Set(uids).count == 3)
        #expect(uids[2] == uids[3])
        #expect(uids[0] == Simulation(seed: 7).random("uids").uuid())
    }

    @Test("civil time survives a round trip")
    func civilTime() throws {
        let time = try #require(CivilTime(rfc3339: "2023-03-15T22:12:07.25+08:00"))
        #expect(time.rfc3339(fractionDigits: 2) == "2023-03-15T22:12:07.25+08:00")
        #expect(CivilTime(time.instant).rfc3339 == "2023-03-15T14:12:07Z")
        #expect(CivilTime(time.instant).httpDate == "Wed, 15 Mar 2023 14:12:07 GMT")
        #expect(CivilTime(rfc3339: "2023-03-15") == nil)
        // A year beyond the clock's range does not crash.
        let future = try #require(CivilTime(rfc3339: "9023-03-15T22:12:07Z"))
        #expect(future.instant > time.instant)
    }

    @Test("drawing from one random stream does not affect another stream")
    func streams() {
        let one = Simulation(seed: 7)
        let two = Simulation(seed: 7)
        _ = one.random("other").uuid()
        #expect(one.random("names").nameSuffix() == two.random("names").nameSuffix())
    }

    @Test("a wait with a timeout distinguishes a wake-up, a timeout and a cancellation")
    func limitedWait() throws {
        let simulation = Simulation(seed: 1)
        let queue = WaitQueue(simulation)
        let outcomes = try simulation.run { () async throws -> [Bool?] in
            let waits = [1, 10, 10].map { seconds in
                simulation.spawn("wait", returning: Bool?.self) {
                    try? await queue.wait(for: .seconds(seconds))
                }
            }
            try await simulation.sleep(for: .seconds(5))
            waits[1].cancel()
            queue.wakeAll()
            return [await waits[0].value, await waits[1].value, await waits[2].value]
        }
        #expect(outcomes == [false, nil, true])
    }
}
