extension DescriptionData {
    static let rbac = """
        Role A set of permissions within one namespace.
         rules The permissions that this role grants.
        ClusterRole A set of permissions that can be granted cluster-wide or in one namespace.
         rules The permissions that this role grants.
         aggregationRule Selects other ClusterRoles whose rules are combined into this one.
        RoleBinding Gives a role to users, groups or ServiceAccounts in one namespace.
         subjects The users, groups and ServiceAccounts that get the role.
         roleRef The Role or ClusterRole; it cannot be changed.
        ClusterRoleBinding Gives a ClusterRole to users, groups or ServiceAccounts cluster-wide.
         subjects The users, groups and ServiceAccounts that get the role.
         roleRef The ClusterRole; it cannot be changed.
        PolicyRule Which verbs are allowed on which resources.
         verbs The allowed actions, such as get, list, watch, create or delete; * means all.
         apiGroups The groups of the resources; an empty string is the core group.
         resources The resources: pods, pods/log, or * for all.
         resourceNames Limits the rule to objects with these names; all objects if not set.
         nonResourceURLs URL paths that are not API resources, such as /healthz.
        Subject A user, group or ServiceAccount that gets a role.
         kind User, Group or ServiceAccount.
         name The name of the user, group or ServiceAccount.
         apiGroup rbac.authorization.k8s.io for User and Group, empty for ServiceAccount.
        RoleRef The role that a binding grants.
         kind Role or ClusterRole.
         name The name of the Role or ClusterRole.
         apiGroup Always rbac.authorization.k8s.io.
        AggregationRule Selects the ClusterRoles whose rules are combined.
         clusterRoleSelectors Label selectors; a ClusterRole is included if it matches any of them.
        """
    static let authentication = """
        TokenReview Asks the API server whether a token is valid and which user it belongs to.
        TokenRequest Requests a token for a ServiceAccount.
        TokenRequestSpec The properties of the requested token.
         audiences The services that are meant to accept the token.
         expirationSeconds How many seconds the token should be valid.
         boundObjectRef An object, such as a pod. When it is deleted, the token becomes invalid.
        TokenRequestStatus The token that was issued, and when it expires.
         token The token.
         expirationTimestamp When the token expires.
        SelfSubjectReview Asks the API server which user the caller is authenticated as.
        UserInfo The identity of an authenticated user.
         username The name of the user.
         groups The groups that the user belongs to.
         extra Additional information about the user, from the authenticator.
        """
    static let authorization = """
        SubjectAccessReview Asks whether a given user or group is allowed to perform an action.
        SelfSubjectAccessReview Asks whether the caller is allowed to perform an action.
        LocalSubjectAccessReview Asks whether a user or group may perform an action in a namespace.
        SelfSubjectRulesReview Lists the actions that the caller may perform in a namespace.
        SubjectAccessReviewStatus The result of the authorization check.
         allowed Whether the action is allowed.
         denied Whether an authorizer explicitly denied the action.
         evaluationError An error that occurred during the authorization check.
        ResourceAttributes The action to check, and the resource that it applies to.
         verb The action, such as get, list, watch, create, update, patch or delete.
         resource The resource: pods.
         subresource The subresource: log.
         group The group of the resource.
         name The name of the object; empty means all objects.
        """
    static let certificates = """
        CertificateSigningRequest A request to a signer of the cluster to issue a certificate.
        CertificateSigningRequestSpec The requested certificate, its signer and the requesting user.
         request The request in PEM (PKCS#10), in base64.
         signerName The signer that should issue it, such as kubernetes.io/kube-apiserver-client.
         expirationSeconds How long the certificate should be valid.
         usages What the certificate may be used for, such as client auth.
         username The user who created the request; the server sets it.
         groups The groups of the user who created the request; the server sets them.
        CertificateSigningRequestStatus Whether the request is approved, and the issued certificate.
         certificate The certificate in PEM, in base64.
        """
    static let extensions = """
        CustomResourceDefinition Adds your own resource type to the Kubernetes API.
        CustomResourceDefinitionSpec The names, scope and versions of the custom resource.
         group The API group. The name of the definition must be PLURAL.GROUP.
         names The names of the kind and of its resource.
         scope Namespaced or Cluster.
         versions The API versions of the resource. Exactly one is the storage version.
         conversion How objects are converted between versions.
         preserveUnknownFields Deprecated: use x-kubernetes-preserve-unknown-fields in the schema.
        CustomResourceDefinitionNames The names of the kind and of its resource.
         plural The plural name, used in URL paths, such as websites.
         singular The singular name, used on the command line, such as website.
         shortNames Abbreviations for the command line, such as ws.
         kind The kind, used in manifests, such as Website.
         listKind The kind of a list of these objects, such as WebsiteList.
         categories Groups of resources that this one belongs to, such as all in kubectl get all.
        CustomResourceDefinitionVersion One version of the kind.
         name The version: v1.
         served Whether the API server serves this version.
         storage Whether objects are stored in etcd in this version.
         schema The schema that objects of this version must match.
         subresources Enables the status and scale subresources.
         additionalPrinterColumns Extra columns for kubectl get.
         selectableFields Fields that field selectors may use.
         deprecated Whether this version is deprecated; clients that use it get a warning.
         deprecationWarning The text of the warning for clients that use a deprecated version.
        CustomResourceValidation The schema that custom objects must match.
         openAPIV3Schema The schema.
        CustomResourceColumnDefinition A column of kubectl get.
         name The heading.
         type integer, number, string, boolean or date.
         jsonPath The field that is shown: .spec.replicas.
         priority Columns with 0 are always shown; those with a higher number only with -o wide.
         description What the column shows.
        CustomResourceSubresourceScale The fields that the scale subresource (kubectl scale) uses.
         specReplicasPath The path of the desired number of replicas, such as .spec.replicas.
         statusReplicasPath The path of the current number of replicas, such as .status.replicas.
         labelSelectorPath The path of the field that holds the label selector as a string.
        CustomResourceDefinitionStatus Whether the kind is served.
         acceptedNames The names under which the API server actually serves the resource.
         storedVersions The versions in which objects may be stored.
        JSONSchemaProps A JSON schema.
         properties The fields of an object.
         required The fields that must be set.
         additionalProperties The schema for fields that are not listed in properties.
         items The schema for the items of a list.
         enum The values that are allowed.
         default The value of a field that is not given.
         description A description of the value; kubectl explain shows it.
         pattern A regular expression that a string must match.
         minimum The smallest allowed number.
         maximum The largest allowed number.
        """
    static let admission = """
        MutatingWebhookConfiguration Webhooks that may change objects before they are stored.
         webhooks The webhooks.
        ValidatingWebhookConfiguration Webhooks that may refuse objects.
         webhooks The webhooks.
        ValidatingAdmissionPolicy CEL expressions that API requests must satisfy to be accepted.
        ValidatingAdmissionPolicyBinding Applies a policy to resources, and sets its parameters.
        WebhookClientConfig How the API server connects to the webhook.
         url The URL of the webhook, if it runs outside the cluster.
         service The Service of the webhook, if it runs inside the cluster.
         caBundle The CA certificates, in PEM, that are used to verify the webhook's certificate.
        """
}
