/// The limits of puzzles and of the search.
enum Defaults {
    /// The namespace in which a puzzle is played.
    static let namespace = "default"
    /// The namespace that a closed puzzle gets on a whole cluster, where its names must not meet the learner's.
    static let enclosureNamespace = "hunt"
    /// How many orders a search tries if the puzzle does not say.
    static let orderLimit = 1000
    /// For how many turns one deviation of a search postpones a move.
    static let longestDelay = 12
    /// For how many turns after a fault or an early command an actor works before it hears.
    static let longestHaste = 24
    /// A search calls an order endless after this many moves in a row without a command or a fault,
    /// plus `movesPerObject` for each object and each wanted replica.
    static let movesToRest = 80
    static let movesPerObject = 8
    /// How long one wait for a program's timer is. Kubernetes' expectations expire after five minutes.
    static let waitMinutes = 6
    /// How often an order waits for timers before the rules for the end are due.
    static let waitsInRow = 2
    /// How many situations with several cases a hunt tries if the puzzle does not say.
    static let combinations = 20
    /// The most cases in one of those situations.
    static let casesInCombination = 3
    /// How many orders a hunt may use in each attempt to make a failure smaller.
    static let ordersToReduce = 400
    /// The most orders that one forked copy plays before Ctrl-C is looked for.
    static let ordersInCopy = 16
    /// How many moves of an endless order a verdict shows.
    static let shownEndlessMoves = 10
    /// How much of the cluster's time the set-up or one turn may take in a search.
    static let turnLimit = Duration.seconds(3600)
    /// The most processor time that a forked copy may take. Unit: seconds.
    static let secondsPerOrder = 60
    /// The most rounds in which `Leftovers` deletes the objects of an earlier order.
    static let removalRounds = 20
    /// The pause after each such round, in which controllers and kubelets react.
    static let removalPause = Duration.seconds(2)
}
