/// The schemas of HTTPRoute and GRPCRoute.
extension GatewayDefinitions {
    static let httpRoute = route(
        "HTTP requests",
        rules: #"""
            default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
            items:
              type: object
              properties:\#(nested(4, rule(filters: httpFilters)))
                matches:\#(nested(6, httpMatches))
                timeouts:
                  description: How long to wait for an answer.
                  type: object
                  properties:
                    request: \#(field("The limit for the whole request, such as 10s.", duration))
                    backendRequest: \#(field("The limit for one try at a backend.", duration))
                  x-kubernetes-validations:
                  - message: backendRequest timeout cannot be longer than request timeout
                    rule: >-
                      !has(self.request) || !has(self.backendRequest) ||
                      duration(self.request) == duration('0s') ||
                      duration(self.backendRequest) <= duration(self.request)
              x-kubernetes-validations:
              - message: RequestRedirect filter must not be used together with backendRefs
                rule: >-
                  !has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) ||
                  self.filters.all(f, !has(f.requestRedirect))\#(nested(2, prefixChecks))
            """#)

    static let grpcRoute = route(
        "gRPC calls",
        rules: #"""
            items:
              type: object
              properties:\#(nested(4, rule(filters: grpcFilters)))
                matches:
                  description: The calls that the rule takes; one match is enough.
                  type: array
                  maxItems: 64
                  items:
                    type: object
                    properties:
                      headers:\#(nested(12, comparisons("header", longest: 4096)))
                      method:
                        description: The service and method that are called.
                        type: object
                        properties:
                          type: \#(comparison)
                          service: \#(field("The service; any if absent.", text(0...1024)))
                          method: \#(field("The method; any if absent.", text(0...1024)))
                        x-kubernetes-validations:
                        - message: One or both of 'service' or 'method' must be specified
                          rule: has(self.service) || has(self.method)
            """#)

    // MARK: What both routes have

    private static func route(_ traffic: String, rules: String) -> String {
        #"""
        description: Leads \#(traffic) from a Gateway to Services.
        type: object
        required: [spec]
        properties:\#(nested(2, header))
          spec:
            description: The route as it should be.
            type: object
            properties:
              parentRefs:
                description: The Gateways to which the route attaches.
                type: array
                maxItems: 32
                items:\#(nested(10, parent))
              hostnames:
                description: The hosts that it serves; a leading *. stands for any subdomain.
                type: array
                maxItems: 16
                items: {\#(hostname)}
              rules:
                description: Which \#(traffic) go where, and how they are changed on the way.
                type: array
                maxItems: 16\#(nested(8, rules))
          status:
            description: The route as the controllers see it.
            type: object
            required: [parents]
            properties:
              parents:
                description: Its state at each Gateway.
                type: array
                maxItems: 32
                items:
                  type: object
                  required: [controllerName, parentRef]
                  properties:
                    controllerName: \#(field("The controller that wrote this.", controllerName))
                    parentRef:\#(nested(14, parent))
                    conditions:\#(nested(14, conditions))
                      minItems: 1
        """#
    }

    /// The properties of a rule, except for its matches.
    private static func rule(filters: String) -> String {
        #"""
        name: \#(field("A name for the rule.", sectionName))
        filters:\#(nested(2, filters))
        backendRefs:
          description: The Services that share the rule's requests.
          type: array
          maxItems: 16
          items:\#(nested(4, backend))
              weight:
                description: Its share, measured against the sum of the rule's weights.
                type: integer
                format: int32
                minimum: 0
                maximum: 1000000
                default: 1
              filters:\#(nested(8, filters))
        """#
    }

    // MARK: Matches

    private static let duration = "type: string, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$'"
    private static let headerName = text(1...256, #"^[A-Za-z0-9!#$%&''*+\-.^_\x60|~]+$"#)
    private static let comparison = field(
        "How to compare.", choice("Exact, RegularExpression"), "default: Exact")

    private static func comparisons(_ noun: String, longest: Int) -> String {
        #"""
        description: The \#(noun)s that a request must all have.
        \#(pairs(noun, longest: longest))
            type: \#(comparison)
        """#
    }

    /// A list of names and values. It ends with an item's properties, so that more can follow.
    private static func pairs(_ noun: String, longest: Int) -> String {
        #"""
        type: array
        maxItems: 16
        \#(keyed(by: "name"))
        items:
          type: object
          required: [name, value]
          properties:
            name: \#(field("The \(noun)'s name.", headerName))
            value: \#(field("The \(noun)'s value.", text(1...longest)))
        """#
    }

    private static let httpMatches = #"""
        description: The requests that the rule takes; one match is enough.
        type: array
        maxItems: 64
        default: [{path: {type: PathPrefix, value: /}}]
        items:
          type: object
          properties:
            path:
              description: The path that a request must have.
              type: object
              default: {type: PathPrefix, value: /}
              properties:
                type:
                  description: How to compare; a prefix counts in whole segments.
                  type: string
                  enum: [Exact, PathPrefix, RegularExpression]
                  default: PathPrefix
                value: \#(field("What to compare with.", text(0...1024), "default: /"))
              x-kubernetes-validations:
              - message: >-
                  value must be an absolute path and start with '/' when type one of
                  ['Exact', 'PathPrefix']
                rule: "!(self.type in ['Exact', 'PathPrefix']) || self.value.startsWith('/')"
              - message: must not contain '//' when type one of ['Exact', 'PathPrefix']
                rule: "!(self.type in ['Exact', 'PathPrefix'] && self.value.contains('//'))"
            headers:\#(nested(6, comparisons("header", longest: 4096)))
            queryParams:\#(nested(6, comparisons("query parameter", longest: 1024)))
            method:
              description: The method that a request must have.
              type: string
              enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]
        """#

    // MARK: Filters

    /// A value of a filter's `type`, and the field with its settings.
    private typealias Filter = (type: String, field: String, schema: String, repeats: Bool)

    private static let grpcFilters = filters(commonFilters)

    private static let httpFilters = #"""
        \#(filters(commonFilters.prefix(3) + [redirect, rewrite] + commonFilters.suffix(1)))
        - message: >-
            May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite,
            but not both
          rule: >-
            !(self.exists(f, f.type == 'RequestRedirect') &&
            self.exists(f, f.type == 'URLRewrite'))
        """#

    /// The checks of a rule: a prefix can be replaced only if it is clear which one matched.
    private static let prefixChecks = [redirect, rewrite].map { type, field, _, _ in
        #"""
        - message: >-
            When using \#(type) filter with path.replacePrefixMatch, exactly one PathPrefix match
            must be specified
          rule: >-
            !has(self.filters) || !self.filters.exists(f, has(f.\#(field)) &&
            has(f.\#(field).path) && has(f.\#(field).path.replacePrefixMatch)) ||
            size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix'
        """#
    }.joined(separator: "\n")

    /// A list of filters. It ends with its checks, so that more can follow.
    private static func filters(_ all: [Filter]) -> String {
        let types = choice(all.map(\.type).joined(separator: ", "))
        let agreement = all.map { type, field, _, _ in
            #"""
            - message: filter.\#(field) must be nil if the filter.type is not \#(type)
              rule: self.type == '\#(type)' || !has(self.\#(field))
            - message: filter.\#(field) must be specified for \#(type) filter.type
              rule: self.type != '\#(type)' || has(self.\#(field))
            """#
        }
        let once = all.filter { !$0.repeats }.map { filter in
            #"""
            - message: \#(filter.type) filter cannot be repeated
              rule: self.filter(f, f.type == '\#(filter.type)').size() <= 1
            """#
        }
        return #"""
            description: Changes to requests and answers on their way.
            type: array
            maxItems: 16
            items:
              type: object
              required: [type]
              properties:
                type: \#(field("The sort of filter; the field so named has its settings.", types))
                \#(all.map { $0.field + ":" + nested(6, $0.schema) }.joined(separator: "\n    "))
              x-kubernetes-validations:\#(nested(2, agreement.joined(separator: "\n")))
            x-kubernetes-validations:
            \#(once.joined(separator: "\n"))
            """#
    }

    private static let commonFilters: [Filter] = [
        ("RequestHeaderModifier", "requestHeaderModifier", headerChanges(of: "request"), false),
        ("ResponseHeaderModifier", "responseHeaderModifier", headerChanges(of: "answer"), false),
        ("RequestMirror", "requestMirror", mirror, true),
        ("ExtensionRef", "extensionRef", extensionReference, true),
    ]
    private static let redirect: Filter = ("RequestRedirect", "requestRedirect", newLocation, false)
    private static let rewrite: Filter = ("URLRewrite", "urlRewrite", newAddress, false)

    private static func headerChanges(of message: String) -> String {
        #"""
        description: Changes the headers of the \#(message).
        type: object
        properties:
          set:\#(nested(4, pairs("header", longest: 4096)))
            description: Headers that replace those of the same name.
          add:\#(nested(4, pairs("header", longest: 4096)))
            description: Headers that join those of the same name.
          remove:
            description: The names of headers to drop.
            type: array
            maxItems: 16
            x-kubernetes-list-type: set
            items: {type: string}
        """#
    }

    private static let mirror = #"""
        description: Sends a copy of the request to another Service, and drops its answer.
        type: object
        required: [backendRef]
        properties:
          backendRef:\#(nested(4, backend))
          percent: \#(field("How many of 100 are copied.", count, "minimum: 0, maximum: 100"))
          fraction:
            description: The share that is copied, as a fraction.
            type: object
            required: [numerator]
            properties:
              numerator: \#(field("So many are copied.", count, "minimum: 0"))
              denominator: \#(field("Out of so many.", count, "minimum: 1, default: 100"))
        x-kubernetes-validations:
        - message: Only one of percent or fraction may be specified in HTTPRequestMirrorFilter
          rule: "!(has(self.percent) && has(self.fraction))"
        """#

    private static let count = "type: integer, format: int32"

    private static let extensionReference = #"""
        description: An object with a filter that only a certain controller knows.
        type: object
        required: [group, kind, name]
        properties:\#(nested(2, reference(local: true)))
        """#

    private static let newLocation = #"""
        description: Answers with a redirect; what is not given stays as in the request.
        type: object
        properties:
          scheme: \#(field("The new scheme.", choice("http, https")))
          hostname: \#(field("The new host.", sectionName))
          port: \#(field("The new port.", portNumber))
          path:\#(nested(4, newPath))
          statusCode: \#(field("Its code.", "type: integer, enum: [301, 302], default: 302"))
        """#

    private static let newAddress = #"""
        description: Changes the host or path that the backend sees.
        type: object
        properties:
          hostname: \#(field("The new host.", sectionName))
          path:\#(nested(4, newPath))
        """#

    private static let newPath = #"""
        description: The new path.
        type: object
        required: [type]
        properties:
          type: \#(field("Which part is replaced.", choice("ReplaceFullPath, ReplacePrefixMatch")))
          replaceFullPath: \#(field("What replaces the whole path.", text(0...1024)))
          replacePrefixMatch: \#(field("What replaces the prefix that matched.", text(0...1024)))
        x-kubernetes-validations:
        - message: replaceFullPath must be specified when type is set to 'ReplaceFullPath'
          rule: self.type != 'ReplaceFullPath' || has(self.replaceFullPath)
        - message: type must be 'ReplaceFullPath' when replaceFullPath is set
          rule: self.type == 'ReplaceFullPath' || !has(self.replaceFullPath)
        - message: replacePrefixMatch must be specified when type is set to 'ReplacePrefixMatch'
          rule: self.type != 'ReplacePrefixMatch' || has(self.replacePrefixMatch)
        - message: type must be 'ReplacePrefixMatch' when replacePrefixMatch is set
          rule: self.type == 'ReplacePrefixMatch' || !has(self.replacePrefixMatch)
        """#
}
