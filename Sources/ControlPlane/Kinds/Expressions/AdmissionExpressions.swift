package import API
package import CEL

/// The CEL environment for admission. It defines the functions, the variables and the variables' values for a request.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/cel/compile.go.
package enum AdmissionExpressions {
    /// The cost budget of expressions that are evaluated for each request.
    ///
    /// Source: kubernetes apiserver/pkg/apis/cel/config.go RuntimeCELCostBudget.
    package static let budget = 10_000_000

    package static let functions: FunctionTable = {
        var table = FunctionTable.shared
        table.addAuthorizer()
        return table
    }()

    /// The functions, plus the types that a mutation can construct: `JSONPatch`, `Object`, and a type for each field of
    /// `Object`. A field's type is named after the field's path and accepts any content.
    ///
    /// Upstream: kubernetes apiserver/pkg/cel/mutation/typeresolver.go, jsonpatch.go.
    package static let mutationFunctions: FunctionTable = {
        var table = functions
        table.addPatches()
        let patch = type(
            jsonPatch, ["op": .string, "path": .string, "from": .string, "value": .dyn])
        table.message = { name in
            if name == jsonPatch { return patch }
            guard name == "Object" || name.hasPrefix("Object.") else { return nil }
            return ObjectType(name: name) { .init(name: $0, type: .dyn) }
        }
        return table
    }()
    private static let jsonPatch = "JSONPatch"

    static func mutationType(isJSONPatch: Bool) -> CELType {
        let name = isJSONPatch ? jsonPatch : "Object"
        let type = mutationFunctions.message(name).map { CELType.object($0) } ?? .dyn
        return isJSONPatch ? .list(type) : type
    }

    /// The variables that every expression has.
    static func variables() -> [String: CELType] {
        [
            "object": .dyn, "oldObject": .dyn, "namespaceObject": .dyn,
            "request": .object(requestType), "authorizer": .opaque(AuthorizerValue.typeName),
            "authorizer.requestResource": .opaque(ResourceCheckValue.typeName),
        ]
    }

    private static func type(_ name: String, _ fields: [String: CELType]) -> ObjectType {
        ObjectType(name: name) { field in fields[field].map { .init(name: field, type: $0) } }
    }

    /// The type of the variable `request`.
    package static let requestType: ObjectType = {
        let kind = type(
            "kubernetes.GroupVersionKind", ["group": .string, "version": .string, "kind": .string])
        let resource = type(
            "kubernetes.GroupVersionResource",
            ["group": .string, "version": .string, "resource": .string])
        let user = type(
            "kubernetes.UserInfo",
            [
                "username": .string, "uid": .string, "groups": .list(.string),
                "extra": .map(.string, .list(.string)),
            ])
        return type(
            "kubernetes.AdmissionRequest",
            [
                "kind": .object(kind), "resource": .object(resource), "subResource": .string,
                "requestKind": .object(kind), "requestResource": .object(resource),
                "requestSubResource": .string, "name": .string, "namespace": .string,
                "operation": .string, "userInfo": .object(user), "dryRun": .bool, "options": .dyn,
            ])
    }()

    /// Checks that `source` compiles and returns one of `types`; an empty list allows any type.
    static func problems(
        _ source: String, _ path: FieldPath, types: [CELType] = [.bool],
        variables: [String: CELType], functions: FunctionTable = functions
    ) -> [FieldError] {
        do throws(CompileIssues) {
            let program = try Program(source, variables: variables, functions: functions)
            let isFit = types.isEmpty || types.contains { fits(program.type, $0) }
            if isFit { return [] }
            let names = types.map(name(of:)).joined(separator: " ")
            return [
                .invalid(
                    path, .string(source),
                    "must evaluate to \(types.count == 1 ? names : "one of [\(names)]") but got "
                        + name(of: program.type))
            ]
        } catch {
            return [.invalid(path, .string(source), "compilation failed: \(error)")]
        }
    }

    private static func fits(_ type: CELType, _ wanted: CELType) -> Bool {
        switch (type, wanted) {
        // A list of `dyn`, such as an empty list, matches any list type. A `dyn` result matches
        // lists and objects.
        case (.list(.dyn), .list), (.dyn, .list), (.dyn, .object): true
        default: type == wanted
        }
    }

    private static func name(of type: CELType) -> String {
        switch type {
        case .null: "null_type"
        case .duration: "google.protobuf.Duration"
        case .timestamp: "google.protobuf.Timestamp"
        default: type.description
        }
    }

    /// The variables that a policy's expressions may use. Each variable can use the ones before it.
    package static func variables(
        ofPolicy spec: Value?, object: CELType = .dyn, parameter: CELType = .dyn
    ) -> (declared: [String: CELType], programs: [String: Program]) {
        var declared = variables()
        declared["object"] = object
        declared["oldObject"] = object
        if spec["paramKind"] != nil { declared["params"] = parameter }
        var fields: [String: CELType] = [:]
        var programs: [String: Program] = [:]
        func type() -> CELType {
            let known = fields
            return .object(
                ObjectType(name: "kubernetes.variables") { name in
                    known[name].map { .init(name: name, type: $0) }
                })
        }
        for item in spec["variables"].array ?? [] {
            declared["variables"] = type()
            let name = item["name"].string ?? ""
            let program = try? Program(
                item["expression"].string ?? "", variables: declared,
                functions: functions)
            fields[name] = program?.type ?? .dyn
            programs[name] = program
        }
        if spec["variables"] != nil { declared["variables"] = type() }
        return (declared, programs)
    }

    /// The values of the variables `authorizer` and `authorizer.requestResource`.
    package static func bindings(of authorizer: any Authorizer, about resource: AccessRequest)
        -> [String: CELValue]
    {
        [
            "authorizer": .opaque(AuthorizerValue(authorizer: authorizer, user: resource.user)),
            "authorizer.requestResource": .opaque(
                ResourceCheckValue(authorizer: authorizer, question: resource)),
        ]
    }
}
