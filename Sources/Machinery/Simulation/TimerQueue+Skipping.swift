extension TimerQueue {
    /// Moves the timers of routines forward, turn by turn, until the first timer has to fire.
    ///
    /// `idle` is the span in which nobody looks at a heartbeat. Returns the routines that skipped turns.
    mutating func skipTurns(in idle: ClosedRange<SimulatedInstant>) -> [Routine] {
        var routines: [Routine] = []
        var turns: [DueTurn] = []
        while takeOverlappingTurns(&turns, in: idle) {
            // A routine sets its timer at the end of a turn, and that order breaks ties.
            if turns.count > 1 { turns.sort { $0.end < $1.end } }
            for turn in turns {
                if turn.routine.skipTurn(endingAt: turn.end) { routines.append(turn.routine) }
                insert(turn.entry.timer, at: turn.end.advanced(by: turn.routine.pause()))
            }
        }
        return routines
    }

    private struct DueTurn {
        var entry: Entry
        var routine: Routine
        var end: SimulatedInstant
    }

    /// Removes the first turn and all that overlap it; false and no change if any of them must run.
    private mutating func takeOverlappingTurns(
        _ turns: inout [DueTurn], in idle: ClosedRange<SimulatedInstant>
    ) -> Bool {
        turns.removeAll(keepingCapacity: true)
        var lastEnd = idle.lowerBound
        while let instant = nextInstant(), turns.isEmpty || instant <= lastEnd {
            guard let entry = first(), case .routine(let routine) = entry.timer.purpose,
                let end = routine.end(ofTurnAt: entry.instant, in: idle)
            else {
                for turn in turns { insert(turn.entry) }
                return false
            }
            remove(first: entry)
            turns.append(DueTurn(entry: entry, routine: routine, end: end))
            lastEnd = max(lastEnd, end)
        }
        return !turns.isEmpty
    }
}
