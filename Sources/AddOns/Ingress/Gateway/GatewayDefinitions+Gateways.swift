/// The schemas of GatewayClass, Gateway and ReferenceGrant.
extension GatewayDefinitions {
    static let gatewayClass = #"""
        description: A sort of Gateway, and the controller that runs those of this sort.
        type: object
        required: [spec]
        properties:\#(nested(2, header))
          spec:
            description: The class as it should be.
            type: object
            required: [controllerName]
            properties:
              controllerName:
                \#(field("The controller, as DOMAIN/PATH.", controllerName, immutable))
              description: \#(field("A note for readers.", text(0...64)))
              parametersRef:
                description: An object with settings for the controller.
                type: object
                required: [group, kind, name]
                properties:\#(nested(10, reference()))
          status:
            description: Whether the controller has taken the class.
            type: object
            default: {conditions: \#(pending("Accepted"))}
            properties:
              conditions:\#(nested(8, conditions))
                default: \#(pending("Accepted"))
        """#

    static let gateway = #"""
        description: An entrance to the cluster, to whose listeners routes attach.
        type: object
        required: [spec]
        properties:\#(nested(2, header))
          spec:
            description: The Gateway as it should be.
            type: object
            required: [gatewayClassName, listeners]
            properties:
              gatewayClassName: \#(field("The class whose controller runs it.", objectName))
              addresses:
                description: The addresses that it asks for.
                type: array
                maxItems: 16
                items:
                  type: object
                  properties:\#(nested(12, address))
              infrastructure:
                description: Settings for the objects that the controller makes for it.
                type: object
                properties:
                  labels:
                    description: Labels for those objects.
                    type: object
                    maxProperties: 8
                    additionalProperties: {\#(labelValue)}
                  annotations:
                    description: Annotations for those objects.
                    type: object
                    maxProperties: 8
                    additionalProperties: {\#(text(0...4096))}
                  parametersRef:
                    description: An object in this namespace with further settings.
                    type: object
                    required: [group, kind, name]
                    properties:\#(nested(14, reference(local: true)))
              listeners:\#(nested(8, listeners))
          status:\#(nested(4, gatewayStatus))
        """#

    static let referenceGrant = #"""
        description: Lets objects of other namespaces point to objects of this one.
        type: object
        properties:\#(nested(2, header))
          spec:
            description: Who may point to what.
            type: object
            required: [from, to]
            properties:
              from:
                description: The objects that may point here.
                type: array
                minItems: 1
                maxItems: 16
                items:
                  type: object
                  required: [group, kind, namespace]
                  properties:
                    group: \#(field("Their API group; empty for the core group.", groupName))
                    kind: \#(field("Their kind.", kindName))
                    namespace: \#(field("Their namespace.", namespaceName))
              to:
                description: What they may point to; without a name, all objects of the kind.
                type: array
                minItems: 1
                maxItems: 16
                items:
                  type: object
                  required: [group, kind]
                  properties:\#(nested(12, reference(local: true)))
        """#

    private static let immutable =
        "x-kubernetes-validations: [{rule: self == oldSelf, message: Value is immutable}]"
    private static let labelValue = text(0...63, "^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$")
    private static let protocolName = text(
        1...255, #"^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$|\#(domain)\/[A-Za-z0-9]+$"#)
    private static let addressType = text(
        1...253,
        #"^Hostname|IPAddress|NamedAddress|\#(domain)\/[A-Za-z0-9\/\-._~%!$&''()*+,;=:]+$"#)

    /// The conditions of an object that no controller has seen.
    private static func pending(_ types: String...) -> String {
        let conditions = types.map { type in
            "{type: \(type), status: Unknown, reason: Pending, message: Waiting for controller, "
                + "lastTransitionTime: '1970-01-01T00:00:00Z'}"
        }
        return "[\(conditions.joined(separator: ", "))]"
    }

    private static let address = #"""
        type: \#(field("The sort of address.", addressType, "default: IPAddress"))
        value: \#(field("The address itself.", text(0...253)))
        """#

    private static let routeKinds = #"""
        type: array
        maxItems: 8
        items:
          type: object
          required: [kind]
          properties:
            group: \#(field("The route's API group.", groupName, "default: \(apiGroup)"))
            kind: \#(field("The route's kind, such as HTTPRoute.", kindName))
        """#

    private static let listeners = #"""
        description: The ports, protocols and host names on which it takes connections.
        type: array
        minItems: 1
        maxItems: 64
        \#(keyed(by: "name"))
        items:
          type: object
          required: [name, port, protocol]
          properties:
            name: \#(field("What routes call this listener in sectionName.", sectionName))
            hostname: \#(field("The host it answers for; all hosts if absent.", hostname))
            port: \#(field("The port it listens on.", portNumber))
            protocol: \#(field("HTTP, HTTPS, TLS, TCP or UDP.", protocolName))
            tls:\#(nested(6, tls))
            allowedRoutes:\#(nested(6, allowedRoutes))
        x-kubernetes-validations:
        - message: tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']
          rule: "self.all(l, !(l.protocol in ['HTTP', 'TCP', 'UDP'] && has(l.tls)))"
        - message: tls mode must be Terminate for protocol HTTPS
          rule: "self.all(l, l.protocol != 'HTTPS' || !has(l.tls) || l.tls.mode == 'Terminate')"
        - message: hostname must not be specified for protocols ['TCP', 'UDP']
          rule: "self.all(l, !(l.protocol in ['TCP', 'UDP'] && has(l.hostname)))"
        - message: Listener name must be unique within the Gateway
          rule: self.all(a, self.exists_one(b, a.name == b.name))
        - message: Combination of port, protocol and hostname must be unique for each listener
          rule: >-
            self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol &&
            (has(a.hostname) && has(b.hostname) ? a.hostname == b.hostname :
            !has(a.hostname) && !has(b.hostname))))
        """#

    private static let tls = #"""
        description: How the listener handles TLS.
        type: object
        properties:
          mode:
            description: Whether the Gateway decrypts, or hands the bytes on as they are.
            type: string
            enum: [Terminate, Passthrough]
            default: Terminate
          certificateRefs:
            description: The Secrets with its certificates and keys.
            type: array
            maxItems: 64
            items:
              type: object
              required: [name]
              properties:\#(nested(8, reference(group: "", kind: "Secret")))
          options:
            description: Settings that only a certain controller knows.
            type: object
            maxProperties: 16
            additionalProperties: {\#(text(0...4096))}
        x-kubernetes-validations:
        - message: certificateRefs or options must be specified when mode is Terminate
          rule: >-
            self.mode != 'Terminate' || has(self.certificateRefs) && size(self.certificateRefs) > 0
            || has(self.options) && size(self.options) > 0
        """#

    private static let allowedRoutes = #"""
        description: The routes that may attach to the listener.
        type: object
        default: {namespaces: {from: Same}}
        properties:
          kinds:\#(nested(4, routeKinds))
            description: Their kinds; if absent, those that suit the protocol.
          namespaces:
            description: Where they may be.
            type: object
            default: {from: Same}
            properties:
              from:
                description: Any namespace, those that the selector picks, or the Gateway's own.
                type: string
                enum: [All, Selector, Same]
                default: Same
              selector:
                description: Picks namespaces by their labels.
                type: object
                x-kubernetes-map-type: atomic
                properties:
                  matchLabels:
                    description: Labels that a namespace must have.
                    type: object
                    additionalProperties: {type: string}
                  matchExpressions:
                    description: Tests that its labels must pass.
                    type: array
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      required: [key, operator]
                      properties:
                        key: \#(field("The label to test.", "type: string"))
                        operator: \#(field("In, NotIn, Exists or DoesNotExist.", "type: string"))
                        values:
                          description: The values for In and NotIn.
                          type: array
                          x-kubernetes-list-type: atomic
                          items: {type: string}
        """#

    private static let gatewayStatus = #"""
        description: The Gateway as its controller sees it.
        type: object
        default: {conditions: \#(pending("Accepted", "Programmed"))}
        properties:
          addresses:
            description: The addresses at which it answers.
            type: array
            maxItems: 16
            items:
              type: object
              required: [value]
              properties:\#(nested(8, address))
          conditions:\#(nested(4, conditions))
            default: \#(pending("Accepted", "Programmed"))
          listeners:
            description: The state of each listener.
            type: array
            maxItems: 64\#(nested(4, keyed(by: "name")))
            items:
              type: object
              required: [attachedRoutes, conditions, name, supportedKinds]
              properties:
                name: \#(field("The listener's name.", sectionName))
                attachedRoutes: \#(field("How many routes use it.", "type: integer, format: int32"))
                supportedKinds:\#(nested(10, routeKinds))
                  description: The kinds of route that it takes.
                conditions:\#(nested(10, conditions))
        """#
}
