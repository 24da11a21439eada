/// The descriptions of types and fields, by group; `Descriptions` reads them.
///
/// An unindented line holds a type and its description, an indented line a field and its
/// description. Fields listed under the type `*` apply to every type with a field of that name.
enum DescriptionData {
    static let texts: [(group: String, text: String)] = [
        ("", general), ("meta/v1", meta), ("core/v1", pods), ("core/v1", containers),
        ("core/v1", volumes), ("core/v1", services), ("core/v1", cluster), ("apps/v1", apps),
        ("batch/v1", batch), ("networking/v1", networking),
        ("discovery/v1", discovery), ("rbac/v1", rbac), ("policy/v1", policy),
        ("storage/v1", storage), ("scheduling/v1", scheduling), ("coordination/v1", coordination),
        ("autoscaling/v1", autoscalingV1), ("autoscaling/v2", autoscalingV2),
        ("apiextensions/v1", extensions), ("certificates/v1", certificates),
        ("authentication/v1", authentication), ("authorization/v1", authorization),
        ("events/v1", events), ("admissionregistration/v1", admission),
    ]

    static let general = """
        * Every type.
         apiVersion APIVersion defines the group and version that the object is written in: apps/v1.
         kind The type of the object, in CamelCase, such as Pod. It cannot be changed.
         metadata Standard object's metadata: its name, its labels and what else every kind has.
         spec The desired state. You write it, and controllers work to reach it.
         status The current state, as the system last observed it. The system writes it.
         items The objects of the list.
         conditions Aspects of the current state, each with a reason and the time it last changed.
         observedGeneration The metadata.generation of the object that this status is based on.
         selector Selects objects by their labels.
         labelSelector Selects objects by their labels.
         namespaceSelector Selects namespaces by their labels.
         matchLabels An object matches only if it has all of these labels with these values.
         matchExpressions Requirements on labels. An object matches only if it meets all of them.
         template The template from which new objects are created.
         replicas The number of replicas: desired in a spec, observed in a status.
         lastTransitionTime When the condition last changed from one status to another.
         lastUpdateTime When the condition was last written.
         lastProbeTime When the condition was last checked.
         reason The cause as one CamelCase word, for programs to read.
         message The details as a sentence, for people to read.
         readOnly Whether the volume is read-only.
         fsType The file system of the volume, such as ext4.
         secretRef The Secret with the credentials.
         annotations Key-value notes for tools and people. Selectors cannot use them.
         labels Key-value pairs that selectors use to find the object.
         uid The unique ID of the object. It is never reused for another object.
         resourceVersion The version of the object, which changes with every write.
         defaultMode Permission bits of the files, 0644 unless set.
         optional Whether the referenced object or key is allowed to be missing.
         imagePullPolicy When to pull the image: Always, IfNotPresent or Never.
         nodeName The name of the node.
         namespace The name of the namespace.
         collisionCount Counts hash collisions; the controller uses it to find an unused name.
         minReadySeconds How many seconds a new pod must be ready to count as available.
         revisionHistoryLimit How many old revisions are kept for rollbacks.
        """

    static let meta = """
        ObjectMeta The metadata that every object has, such as its name, namespace and labels.
         name Unique among the objects of its kind in the namespace; it cannot be changed.
         generateName A prefix. If name is empty, the server adds a random suffix to make a name.
         namespace The namespace that the object is in; empty for cluster-scoped objects.
         selfLink No longer set.
         generation A number that increases each time the desired state changes.
         creationTimestamp CreationTimestamp is a timestamp of when the server made the object.
         deletionTimestamp The deadline for the object's deletion; set when deletion is requested.
         deletionGracePeriodSeconds How many seconds the object has to shut down gracefully.
         ownerReferences The owners of this object. When all of them are deleted, it is deleted too.
         finalizers Cleanup tasks. The object is not removed until this list is empty.
         managedFields Which manager owns which fields, for server-side apply.
        ListMeta The metadata that every list has.
         continue A token to request the next page of the list; empty on the last page.
         remainingItemCount How many objects are on later pages; not set if a selector was used.
         selfLink No longer set.
         shardInfo The shard (subset of the objects) that this list was requested for.
        ManagedFieldsEntry The fields that one manager owns.
         manager The client that wrote the fields, such as kube-controller-manager.
         operation The type of request that wrote the fields: Apply or Update.
         time When the manager last changed its fields.
         fieldsType The format of the list of fields; always FieldsV1.
         fieldsV1 The fields, as a tree of names: f:spec, k:{"name":"web"}.
         subresource The subresource that was used to write the fields, such as status.
        OwnerReference Names an owner, which must be in the same namespace or cluster-scoped.
         controller Whether the owner is the one that manages the object.
         blockOwnerDeletion Whether a foreground deletion of the owner waits for this object.
         name Name of the owner.
        LabelSelector A query on labels; an empty one matches every object.
        LabelSelectorRequirement A requirement on one label.
         key The label's name.
         operator In, NotIn, Exists or DoesNotExist.
         values The values for In and NotIn.
        Condition One aspect of the current state of an object.
         type The name of the condition, such as Ready or Available.
         status True, False or Unknown.
        Status The result of a request that returns no object, such as an error.
         status Success or Failure.
         details Details of the result, such as the affected object and the causes of a failure.
         code The HTTP status code.
        StatusDetails Details of a result, usually of a failure.
         causes What is wrong, field by field.
         retryAfterSeconds How many seconds to wait before the next try.
        StatusCause One cause of a failure.
         field The path of the field: spec.containers[0].name.
        DeleteOptions Options for a delete request.
         gracePeriodSeconds How many seconds the object has to shut down; 0 deletes it immediately.
         propagationPolicy How dependent objects are handled: Orphan, Background or Foreground.
         orphanDependents Deprecated: set propagationPolicy to Orphan instead.
         preconditions The object is deleted only if it meets these conditions.
         dryRun If set to All, the request is checked but nothing is deleted.
        Preconditions The UID or resourceVersion that an object must have to be deleted.
        WatchEvent One change in a watch.
         type ADDED, MODIFIED, DELETED, BOOKMARK or ERROR.
         object The object after the change, or a Status for ERROR.
        APIResource One resource of an API group version, as listed by API discovery.
        APIResourceList The resources of a group version.
        APIGroup A group of the API with its versions.
        APIGroupList The groups of the API.
        APIVersions The versions of the core group.
        """
}
