import API

/// The strategy for `events.k8s.io/v1` Events, whose reporting fields are required.
///
/// Upstream: kubernetes pkg/apis/core/validation/events.go ValidateEventCreate,
/// ValidateEventUpdate.
struct EventStrategy: Strategy {
    var allowsCreateOnUpdate: Bool { true }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        Self.problems(Field(object))
    }

    /// The maximum length of a reporting field, in bytes. Source: `ReportingInstanceLengthLimit` and others.
    private static let lengthMax = 128
    private static let noteLengthMax = 1024

    /// Validates the reporter and its action; `member` is the field with the reporter's name.
    @Findings
    static func reporter(_ event: Field, _ member: String) -> [FieldError] {
        event[member].mustBeSet()
        event[member].mustObey(Names.qualifiedName)
        for name in ["reportingInstance", "action", "reason"] {
            event[name].mustBeSet()
            if event[name].text.utf8.count > lengthMax {
                event[name].invalid("can have at most \(lengthMax) characters", showing: "")
            }
        }
    }

    /// The deprecated fields that only older clients write, with their former names.
    private static let older = [
        ("deprecatedFirstTimestamp", "firstTimestamp"),
        ("deprecatedLastTimestamp", "lastTimestamp"),
        ("deprecatedCount", "count"), ("deprecatedSource", "source"),
    ]

    @Findings
    private static func problems(_ event: Field) -> [FieldError] {
        event["eventTime"].mustBeSet()
        reporter(event, "reportingController")
        if event["note"].text.utf8.count > noteLengthMax {
            .tooLong("message", limit: noteLengthMax)
        }
        for (name, path) in older where !event[name].isEmpty {
            .invalid(FieldPath(path), "", "needs to be unset")
        }
        series(event["series"])
        if !["Normal", "Warning"].contains(event["type"].text) {
            event["type"].invalid("has invalid value: \(event["type"].text)", showing: "")
        }
    }

    /// Validates `series`, which records how often the event occurred.
    @Findings
    private static func series(_ series: Field) -> [FieldError] {
        if series.isSet {
            if series["count"].number ?? 0 < 2 {
                series["count"].invalid("should be at least 2", showing: "")
            }
            series["lastObservedTime"].mustBeSet()
        }
    }

    private func namespace(_ object: Value) -> [FieldError] {
        let inside = object["regarding"]["namespace"].string ?? ""
        let own = object["metadata"]["namespace"].string ?? ""
        // Events of cluster-scoped objects are in the default namespace.
        if inside == own || (inside.isEmpty && own == "default") { return [] }
        return [
            .invalid(
                "involvedObject.namespace", .string(inside), "does not match event.namespace")
        ]
    }

    /// An Event is immutable except for its series.
    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        // An Event from an older client may lack the fields that are now required.
        (old["eventTime"].string ?? "").isEmpty
            ? namespace(object) : Self.change(Field(object), Field(old))
    }

    /// The immutable fields. `older` is the field's name in `core/v1`. `type` is set if the field is an object.
    private static let frozen: [(name: String, older: String, type: String?)] = [
        ("regarding", "involvedObject", "core/v1.ObjectReference"), ("reason", "reason", nil),
        ("note", "message", nil), ("deprecatedSource", "source", "core/v1.EventSource"),
        ("deprecatedFirstTimestamp", "firstTimestamp", nil),
        ("deprecatedLastTimestamp", "lastTimestamp", nil), ("deprecatedCount", "count", nil),
        ("type", "type", nil), ("eventTime", "eventTime", nil), ("action", "action", nil),
        ("related", "related", "core/v1.ObjectReference"),
        ("reportingController", "reportingController", nil),
        ("reportingInstance", "reportingInstance", nil),
    ]

    @Findings
    private static func change(_ event: Field, _ old: Field) -> [FieldError] {
        reporter(event, "reportingController")
        if event["series"].value != old["series"].value { series(event["series"]) }
        for field in frozen where event[field.name].value != old[field.name].value {
            let value = event[field.name].value
            FieldError.invalid(
                FieldPath(field.older),
                field.type.map { GoStruct.shown(value, as: $0) } ?? value ?? "",
                "field is immutable")
        }
    }
}
