import API
import CEL
import Kinds

/// Checks that a schema's CEL rules compile and stay within the cost limits.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go.
struct CELRules {
    /// The limit on a rule's estimated cost, summed over all its evaluations in one object.
    ///
    /// Source: apiextensions validation.go StaticEstimatedCostLimit.
    private static let costMax = 10_000_000.0
    /// The limit on the total cost of a schema's rules. Source: StaticEstimatedCRDCostLimit.
    private static let costMaxOfAll = 100_000_000.0
    private static let advice =
        " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, "
        + "maps, and strings are declared)"
    /// The type name of `self` in messages. Upstream appends the clock's nanoseconds instead of `0`.
    private static let selfType = "selfType0"

    /// A schema's position in the object, as needed to check its rules.
    private struct Place {
        var path: FieldPath
        /// The maximum number of values in one object that use this schema; nil if there is no limit.
        var count: Double?
        /// The outermost enclosing list whose items have no keys. Rules inside it cannot use `oldSelf`.
        var list: FieldPath?

        func below(_ path: FieldPath, count: Double?, in list: FieldPath? = nil) -> Place {
            Place(path: path, count: count, list: self.list ?? list)
        }
    }

    private let flawed: Set<FieldPath>
    private var errors: [FieldError] = []
    private var costs: [(path: FieldPath, cost: Double)] = []

    /// Checks the rules in `schema`. Subschemas whose paths are in `flawed` are not compiled.
    static func problems(
        _ schema: StructuralSchema, at path: FieldPath, except flawed: Set<FieldPath>
    ) -> [FieldError] {
        var rules = CELRules(flawed: flawed)
        rules.check(schema, Place(path: path, count: 1), isRoot: true)
        rules.checkSum(path)
        return rules.errors
    }

    private init(flawed: Set<FieldPath>) { self.flawed = flawed }

    private mutating func check(_ schema: StructuralSchema, _ place: Place, isRoot: Bool = false) {
        let sizes = SchemaSizes(schema: schema)
        let sources = RuleTree.sources(of: schema)
        if !sources.isEmpty, !flawed.contains(place.path) {
            check(sources, of: schema, sizes, place, isRoot: isRoot)
        }
        for (name, property) in schema.properties {
            let path = place.path.child("properties").key(name)
            check(property, place.below(path, count: place.count))
        }
        let below = place.count.flatMap { count in sizes.countDeclared.map { $0 * count } }
        if let items = schema.items {
            let list = schema.listType == "map" ? nil : place.path
            check(items, place.below(place.path.child("items"), count: below, in: list))
        }
        if case .only(let additional) = schema.additional {
            let path = place.path.child("additionalProperties")
            check(additional, place.below(path, count: below))
        }
    }

    private mutating func check(
        _ sources: [Value], of schema: StructuralSchema, _ sizes: SchemaSizes, _ place: Place,
        isRoot: Bool
    ) {
        let path = place.path.child("x-kubernetes-validations")
        guard let type = SchemaTypes.type(of: schema, name: Self.selfType, isRoot: isRoot) else {
            return errors.append(
                .internalError(
                    path,
                    "internal error: failed to construct type information for "
                        + "x-kubernetes-validations rules: unable to convert structural schema to "
                        + "CEL declarations"))
        }
        for (index, source) in sources.enumerated() {
            let rule = ValidationRule(source, type: type)
            checkCost(of: rule, path.index(index), sizes, count: place.count ?? sizes.countMax)
            errors += Self.problems(source, rule, path.index(index), in: place.list)
        }
    }

    // MARK: - Costs

    /// Checks the estimated cost of a rule and of its message expression. Skips expressions that do
    /// not compile.
    private mutating func checkCost(
        of rule: ValidationRule, _ path: FieldPath, _ sizes: SchemaSizes, count: Double
    ) {
        guard let program = try? rule.program.get(), program.type == .bool else { return }
        let message = try? rule.messageProgram?.get()
        for (name, program) in [("rule", program), ("messageExpression", message)] {
            guard let program else { continue }
            let cost = program.costEstimate(["self": sizes, "oldSelf": sizes]) * count
            costs.append((path.child(name), cost))
            guard cost > Self.costMax else { continue }
            errors.append(
                .forbidden(
                    path.child(name),
                    "estimated \(name) cost exceeds budget by factor of "
                        + Self.factor(cost / Self.costMax) + Self.advice))
        }
    }

    private mutating func checkSum(_ path: FieldPath) {
        let excess = costs.reduce(0) { $0 + $1.cost } / Self.costMaxOfAll
        guard excess > 1 else { return }
        // Only the most expensive rules are reported.
        for rule in costs.sorted(by: { $0.cost > $1.cost }).prefix(4) {
            errors.append(
                .forbidden(
                    rule.path,
                    "contributed to estimated rule cost total exceeding cost limit for entire "
                        + "OpenAPIv3 schema"))
        }
        errors.append(
            .forbidden(
                path,
                "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema "
                    + "exceeds budget by factor of \(Self.factor(excess))" + Self.advice))
    }

    private static func factor(_ excess: Double) -> String {
        excess > 100
            ? "more than 100x" : GoNumber.fixed(excess, digits: excess < 1.5 ? 6 : 1) + "x"
    }

    // MARK: - Types

    @Findings
    private static func problems(
        _ source: Value, _ rule: ValidationRule, _ path: FieldPath, in list: FieldPath?
    ) -> [FieldError] {
        let shown = GoStruct.shown(source, as: "apiextensions/v1.ValidationRule")
        switch rule.program {
        case .failure(let issues):
            FieldError.invalid(path.child("rule"), shown, "compilation failed: \(issues)")
        case .success(let program) where program.type != .bool:
            FieldError.invalid(path.child("rule"), shown, "cel expression must evaluate to a bool")
        case .success: messageExpression(rule, shown, path.child("messageExpression"))
        }
        if let isOptional = source["optionalOldSelf"], !rule.usesOldSelf {
            FieldError.invalid(
                path.child("optionalOldSelf"), isOptional,
                "may not be set if oldSelf is not used in rule")
        }
        if rule.usesOldSelf, let list {
            FieldError.invalid(
                path.child("rule"), .string(rule.rule),
                "oldSelf cannot be used on the uncorrelatable portion of the schema within \(list)")
        }
    }

    @Findings
    private static func messageExpression(
        _ rule: ValidationRule, _ shown: Value, _ path: FieldPath
    ) -> [FieldError] {
        switch rule.messageProgram {
        case .failure(let issues)?:
            FieldError.invalid(path, shown, "messageExpression compilation failed: \(issues)")
        case .success(let program)? where program.type != .string && program.type != .dyn:
            FieldError.invalid(path, shown, "messageExpression must evaluate to a string")
        default: [FieldError]()
        }
    }
}
