/// The limits of puzzles and of the search.
enum Defaults {
    static let namespace = "default"
    /// The namespace of a closed puzzle on a whole cluster. It avoids name clashes with the learner's objects.
    static let enclosureNamespace = "hunt"
    /// How many orders a search tries if the puzzle does not say.
    static let orderLimit = 1000
    /// For how many choices one deviation of a search postpones a move.
    static let longestDelay = 12
    /// For how many choices after a fault or an early command an actor prefers work to new events.
    static let longestHaste = 24
    /// A search calls an order endless after this many moves in a row without a command or a fault,
    /// plus `movesPerObject` for each object and each wanted replica.
    static let movesToRest = 80
    static let movesPerObject = 8
    /// How many minutes pass in one wait for a timer. Kubernetes' expectations expire after five.
    static let waitMinutes = 6
    /// How many times an order waits for timers before the rules for the end are checked.
    static let waitsInRow = 2
    /// How many situations with several cases a hunt tries if the puzzle does not say.
    static let combinations = 20
    /// The maximum number of cases that one such situation combines.
    static let casesInCombination = 3
    /// How many orders a hunt may use in each attempt to make a failure smaller.
    static let ordersToReduce = 400
    /// The maximum number of orders that a forked copy plays between two checks for Ctrl-C.
    static let ordersInCopy = 16
    /// How many moves of an endless order a verdict shows.
    static let shownEndlessMoves = 10
    /// How much of the cluster's time the set-up or one choice may take in a search.
    static let choiceLimit = Duration.seconds(3600)
    /// The most processor time that a forked copy may take. Unit: seconds.
    static let secondsPerOrder = 60
    /// The most rounds in which `Leftovers` deletes the objects of an earlier order.
    static let removalRounds = 20
    /// The pause after each removal round, in which controllers and kubelets react.
    static let removalPause = Duration.seconds(2)
}
