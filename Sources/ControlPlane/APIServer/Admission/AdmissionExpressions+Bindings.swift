import API
import CEL
import Kinds

extension AdmissionExpressions {
    static func bindings(
        _ request: AdmissionRequest, namespace: Value?, authorizer: any Authorizer
    ) -> [String: CELValue] {
        var asked =
            AdmissionReview.question(request, original: request, uid: "")["request"] ?? .null
        asked["object"] = nil
        asked["oldObject"] = nil
        asked["uid"] = nil
        let resource = AccessRequest(
            user: request.user, verb: "", group: request.resource.group,
            version: request.resource.version, resource: request.resource.resource,
            subresource: request.subresource, namespace: request.namespace, name: request.name)
        return [
            "object": request.object.map { CELValue($0) } ?? .null,
            "oldObject": request.oldObject.map { CELValue($0) } ?? .null,
            "namespaceObject": namespace.map { CELValue($0) } ?? .null,
            "request": CELValue(asked, as: .object(requestType)),
        ].merging(bindings(of: authorizer, about: resource)) { own, _ in own }
    }
}
