/// The limits of puzzles and of the search.
enum Defaults {
    static let namespace = "default"
    /// The namespace that a closed puzzle uses on a whole cluster, to avoid name clashes with the learner's objects.
    static let enclosureNamespace = "hunt"
    /// How many orders a search tries if the puzzle does not say.
    static let orderLimit = 1000
    /// When a deviation in a search postpones a move, the move stays postponed for this many choices.
    static let longestDelay = 12
    /// The number of choices for which actors prefer pending work to events after a fault or an early command.
    static let longestHaste = 24
    /// A search treats an order as endless after this many consecutive moves without a command or a
    /// fault. The limit grows by `movesPerObject` for each object and each desired replica.
    static let movesToRest = 80
    static let movesPerObject = 8
    /// How many minutes pass in one wait for a timer. Kubernetes' expectations expire after five minutes.
    static let waitMinutes = 6
    /// How many times an order waits for timers before the end-state rules are checked.
    static let waitsInRow = 2
    /// How many multi-case situations a hunt tries, unless the puzzle sets a number.
    static let combinations = 20
    /// The maximum number of cases that one such situation combines.
    static let casesInCombination = 3
    /// How many orders a hunt may try in each attempt to minimize a failure.
    static let ordersToReduce = 400
    /// The maximum number of orders that a forked copy plays between two checks for Ctrl-C.
    static let ordersInCopy = 16
    /// How many moves of an endless order a verdict shows.
    static let shownEndlessMoves = 10
    /// In a search, the maximum simulated time for the set-up or for a single choice.
    static let choiceLimit = Duration.seconds(3600)
    /// The maximum processor time of a forked copy, in seconds.
    static let secondsPerOrder = 60
    /// The maximum number of rounds in which `Leftovers` deletes the objects of an earlier order.
    static let removalRounds = 20
    /// The pause after each removal round, in which controllers and kubelets react.
    static let removalPause = Duration.seconds(2)
}
