/// The description and default value of each flag, as `--help` shows them.
///
/// A flag has one text for all commands. Where it means something else in one command, a line of its
/// own begins with that command: `patch/type`. A default stands behind `=`; without one it is what the
/// kind of flag has (`false`, `''`, `[]`, `0`, `0s`).
enum FlagTexts {
    struct Entry {
        var standard: String?
        var text: String
    }

    /// The text of a flag in the command `path` (`create secret tls`); nil if there is none.
    static func entry(_ flag: String, in path: String) -> Entry? {
        name(of: flag, in: path).flatMap { entries[$0] }
    }

    /// The name of that text in the table: `patch/type`, or `type` if it is that of most commands.
    static func name(of flag: String, in path: String) -> String? {
        var words = path.split(separator: " ")
        while !words.isEmpty {
            let name = words.joined(separator: " ") + "/" + flag
            if entries[name] != nil { return name }
            words.removeLast()
        }
        return entries[flag] == nil ? nil : flag
    }

    static var names: [String] { entries.keys.sorted() }

    private static let entries: [String: Entry] = {
        var entries: [String: Entry] = [:]
        var name = ""
        for line in table.split(separator: "\n") {
            if line.hasPrefix(" ") {
                let old = entries[name]?.text ?? ""
                entries[name]?.text = old + (old.isEmpty ? "" : " ") + line.dropFirst()
            } else {
                let parts = line.split(separator: "=", maxSplits: 1).map(String.init)
                name = parts[0]
                entries[name] = Entry(standard: parts.count > 1 ? parts[1] : nil, text: "")
            }
        }
        return entries
    }()

    private static let table = """
        accept-hosts=^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$
         Regular expressions for the host names under which the proxy may be called.
        accept-paths=^.*
         Regular expressions for the paths that the proxy passes on.
        address=127.0.0.1
         The address at which to listen.
        auth-provider
         The provider that gives the user a token.
        auth-provider-arg
         A setting of that provider, as key=value.
        custom
         A file with a part of a container that is laid over the profile.
        exec-api-version
         The version of the objects that this program prints.
        exec-arg
         An argument for this program.
        exec-command
         The program that gives the user credentials.
        exec-env
         A variable for this program, as NAME=value.
        exec-interactive-mode
         Whether this program may ask questions.
        keep-annotations
         Let the copy keep the annotations.
        keep-init-containers=true
         Let the copy keep the init containers.
        keep-labels
         Let the copy keep the labels.
        keep-liveness
         Let the copy keep the liveness probes.
        keep-readiness
         Let the copy keep the readiness probes.
        keep-startup
         Let the copy keep the startup probes.
        kustomize/output
         The file to write the objects to, instead of standard output.
        port-forward/address=[localhost]
         The addresses at which to listen, separated by commas.
        aggregation-rule
         Labels of cluster roles whose rules this one takes over: app=web.
        all
         Take all objects of the named types.
        apply/all
         With --prune: compare with all objects in the namespace.
        all-containers
         Take the logs of all containers of the pod.
        all-namespaces
         Take the objects of all namespaces, whatever --namespace says.
        all-pods
         Take the logs of all pods, and name the pod in front of each line.
        allow-missing-template-keys=true
         Print nothing for a field that a template names and an object lacks.
        annotation
         An annotation of the Ingress, as key=value; may be given several times.
        annotations
         An annotation of the pod, as key=value; may be given several times.
        api-group
         Only resources of this API group.
        api-prefix=/
         The path under which the proxy serves the API.
        api-version
         Explain this version of the resource: apps/v1.
        append-hash
         Add a hash of the contents to the object's name.
        append-server-path
         Put the path of the server's URL in front of each path.
        arguments-only
         Set only the arguments of the copied container, not its command.
        as
         Act as this user, which needs the right to impersonate: alice or
         system:serviceaccount:web:default.
        as-group
         Act as a member of this group; may be given several times.
        as-uid
         Act with this user ID.
        as-user-extra
         Act with this extra information about the user, as key=value.
        attach
         Wait until the pod runs, then join its streams. On with --stdin and --tty.
        audience
         Whom the token is meant for; the API server if not given.
        bound-object-kind
         The token ends with this object: Pod, Secret or Node.
        bound-object-name
         The name of the object with which the token ends.
        bound-object-uid
         The uid of the object with which the token ends.
        cache-dir
         Where to keep what the server said of its resources.
        cached
         Use what is known of the server's resources already.
        cascade='background'
         What becomes of objects that the deleted one owns. background: they are deleted after it.
         foreground: they are deleted first. orphan: they stay.
        categories
         Only resources of these categories: all.
        cert
         The file with the certificate, in PEM.
        certificate-authority
         A file with the certificates that the server's must lead to.
        chunk-size=500
         Fetch long lists in parts of this size; 0 fetches all at once.
        class
         The IngressClass whose controller is to serve this Ingress.
        client
         Print the version of kubectl only, and ask no server.
        client-certificate
         A file with the client certificate to show to the server.
        client-key
         A file with the key of the client certificate.
        cluster
         Use this cluster of the kubeconfig.
        config set-context/cluster
         The cluster that the context is to name.
        cluster-ip
         The address of the Service; None makes a headless one. Without it the server chooses.
        clusterip
         The address of the Service; None makes a headless one. Without it the server chooses.
        clusterrole
         The ClusterRole that the subjects get.
        command
         Take the words behind -- for the container's command, not for its arguments.
        concurrency=1
         How many objects to compare at a time.
        container
         The container to use. Without it: the annotated default, or the first.
        containers
         Show the containers of each pod.
        proxy-url
         The proxy through which the server is reached.
        set/containers='*'
         The containers to change, by name; * stands for any characters.
        context
         Use this context of the kubeconfig.
        copy-to
         Debug a copy of the pod with this name.
        cpu
         How much of its requested CPU a pod shall use on average: 80% or 500m.
        cpu-percent=-1
         How many percent of its requested CPU a pod shall use on average.
        current
         Change the current context.
        current-replicas=-1
         Scale only if the object asks for this many replicas now; -1 does not ask.
        default-backend
         The Service for requests that fit no rule, as NAME:PORT.
        delete-emptydir-data
         Go on although pods use emptyDir volumes, whose data will be lost.
        description
         For whom the priority class is meant.
        disable-compression
         Ask for answers that are not compressed.
        disable-eviction
         Delete the pods instead of evicting them, whatever a PodDisruptionBudget says.
        disable-filter
         Pass on every request, which lets any page in a browser use the proxy.
        docker-email
         The e-mail address for the registry.
        docker-password
         The password for the registry.
        docker-server=https://index.docker.io/v1/
         The registry.
        docker-username
         The user name for the registry.
        dry-run='none'
         client: only print what would be sent. server: let the server check it, and store nothing.
        duration
         How long the token shall be valid: 10m, 2h. The server may choose another time.
        edit
         Open each object in an editor before it is made.
        embed-certs
         Put the contents of the files into the kubeconfig, not their names.
        env
         An environment variable for the container, as key=value; may be given several times.
        expose
         Make a Service for the pod, too. Needs --port.
        external-ip
         An address outside the cluster at which nodes take requests for the Service.
        external-name
         The DNS name that the Service stands for.
        field-manager='kubectl'
         The name under which the server notes who set which field.
        create/field-manager='kubectl-create'
         The name under which the server notes who set which field.
        run/field-manager='kubectl-run'
         The name under which the server notes who set which field.
        apply/field-manager='kubectl-client-side-apply'
         The name under which the server notes who set which field.
        field-selector
         Only objects with these fields: status.phase=Running,spec.nodeName!=server5-node1.
        filename
         Files or directories with the objects; - reads standard input.
        flatten
         Put the contents of certificate files in place of their names, for a copy that stands alone.
        follow
         Go on printing lines as the container writes them, until Ctrl-C.
        for
         What to wait for: create, delete, condition=Ready, or jsonpath='{.status.phase}'=Running.
        events/for
         Only the events of this object: pod/web.
        force
         Delete at once, without waiting until the containers have ended. Needs --grace-period=0.
        apply/force
         Delete and recreate an object that cannot be changed as asked.
        replace/force
         Delete the object, and make it from the file.
        drain/force
         Go on although nobody will recreate some of the pods.
        force-conflicts
         With --server-side: take over fields that others manage.
        from
         The object to copy from: cronjob/NAME.
        set env/from
         Take the variables from a ConfigMap or Secret: configmap/settings.
        from-env-file
         A file with a line key=value for each key.
        from-file
         A file or a directory whose contents become values, as [KEY=]PATH.
        from-literal
         A key and its value, as key=value; may be given several times.
        global-default
         Give this priority to pods that name no class.
        grace-period=-1
         How many seconds the containers have to end; negative leaves it to the pod.
        group
         A group that gets the role; may be given several times.
        hard
         The limits, separated by commas: pods=10,requests.cpu=4,limits.memory=8Gi.
        help
         Show this text.
        ignore-daemonsets
         Leave the pods of DaemonSets where they are.
        ignore-errors
         With --follow: go on with the other logs when one cannot be read.
        ignore-not-found
         Do not complain about objects that are not there.
        image
         The image of the container: nginx:1.29.
        create deployment/image
         The images of the containers, a flag for each.
        image-pull-policy
         When to pull the image: Always, IfNotPresent or Never.
        insecure-skip-tls-verify
         Do not check who the server is. Others can then read and change what is sent.
        insecure-skip-tls-verify-backend
         Do not check who the kubelet is.
        interactive
         Ask before anything is deleted.
        keepalive
         How long to keep idle connections.
        key
         The file with the key that belongs to the certificate, in PEM.
        keys
         Take only these keys of a ConfigMap or Secret.
        kubeconfig
         The kubeconfig file to use, instead of $KUBECONFIG and ~/.kube/config.
        kustomize
         A directory with a kustomization.
        label-columns
         Show these labels as columns: app,tier.
        labels
         Labels for the new object: app=web,tier=front.
        leave-stdin-open
         Keep the container's standard input open when the first one leaves.
        limit-bytes
         The most bytes of a log to print; 0 prints all.
        limits
         What the containers may use at most: cpu=500m,memory=256Mi.
        list
         List what is there, and change nothing.
        auth can-i/list
         List everything that is allowed in the namespace.
        load-balancer-ip
         The address that the load balancer shall have.
        local
         Change only the objects in the files, and ask no server.
        log-flush-frequency=5s
         How often to write log lines that were held back.
        match-server-version
         Refuse to work with a server of another version.
        max=-1
         The most replicas.
        max-log-requests=5
         How many logs to follow at a time.
        max-unavailable
         How many of the pods may be missing at a time: 1 or 25%.
        memory
         How much of its requested memory a pod shall use on average: 80% or 200Mi.
        merge=true
         Show all kubeconfig files in one.
        min=-1
         The fewest replicas.
        min-available
         How many of the pods must be there at any time: 2 or 50%.
        minify
         Show only the context in use, with its cluster and user.
        name
         The name of the new object; without it that of the exposed or scaled one.
        namespace
         The namespace to work in.
        config set-context/namespace
         The namespace of commands in this context.
        namespaced=true
         Show resources that live in namespaces; false shows the others.
        no-headers
         Leave out the line with the names of the columns.
        no-preserve
         Do not keep the owner and the permissions of the files.
        node-port
         The port of the nodes; without it the server chooses.
        non-resource-url
         Paths that are no resources: /healthz,/metrics.
        now
         Give the containers one second to end.
        openapi-patch=true
         Make patches by the schema that the server publishes.
        output
         The form of the output: json, yaml, name, jsonpath='{.metadata.name}',
         go-template='{{.metadata.name}}', jsonpath-file=FILE or go-template-file=FILE.
        api-resources/output
         wide adds verbs and categories, name prints names only.
        apply view-last-applied/output='yaml'
         The form of the output: yaml or json.
        auth whoami/output
         The form of the output: json or yaml.
        config get-contexts/output
         name prints the names only.
        config view/output='yaml'
         The form of the output: yaml, json, or jsonpath='{.users[*].name}'.
        create token/output
         json or yaml print the whole answer, not only the token.
        delete/output
         name prints the names of deleted objects only.
        explain/output='plaintext'
         The form of the output.
        get/output
         The form of the output: wide (more columns), yaml, json, name,
         custom-columns=NAME:.metadata.name, jsonpath='{.items[*].metadata.name}',
         go-template='{{.metadata.name}}', or one of the last three with -file and a file's name.
        version/output
         The form of the output: yaml or json.
        output-patch
         Print the patch that is sent.
        output-watch-events
         With --watch: show what happened to each object in the column EVENT.
        override-type='merge'
         The kind of patch in --overrides: json, merge or strategic.
        overrides
         A patch in JSON for the new object, for fields that have no flag.
        overwrite
         Replace values that are there already.
        apply/overwrite=true
         Replace what others have changed by what the file says.
        set env/overwrite=true
         Replace variables that are there already.
        password
         The password for the server.
        patch
         The patch, in JSON or YAML.
        patch-file
         A file with the patch.
        pod-running-timeout=1m0s
         How long to wait until a pod runs.
        logs/pod-running-timeout=20s
         How long to wait until a pod runs.
        pod-selector
         Evict only pods with these labels.
        port
         The port that the container listens at.
        expose/port
         The port of the Service; without it that of the exposed object.
        proxy/port=8001
         The port at which to listen; 0 takes any that is free.
        preemption-policy='PreemptLowerPriority'
         Whether pods of this class may displace others; Never forbids it.
        prefix
         Name the pod and the container in front of each line.
        set env/prefix
         Put this in front of the names of variables that --from brings.
        previous
         The log of the container before its last restart.
        privileged
         Run the container with all rights on its node.
        profile='none'
         What of kubectl itself to measure.
        debug/profile='legacy'
         The rights and settings of the debugging container: general, baseline, restricted, netadmin
         or sysadmin.
        profile-output='profile.pprof'
         The file for what --profile measures.
        protocol
         TCP, UDP or SCTP; without it that of the exposed object.
        prune
         Delete objects that were applied before and are in the files no longer. Needs --all or -l.
        prune-allowlist
         Only prune objects of these types: core/v1/ConfigMap.
        quiet
         Print nothing but the command's output.
        auth can-i/quiet
         Print nothing; the exit code is 0 for yes and 1 for no.
        raw
         Send the request to this path of the server, and print the answer as it comes.
        config view/raw
         Show certificates, keys and tokens, too.
        record
         Note the command in the object's annotation kubernetes.io/change-cause.
        recursive
         Look for files in the directories below, too.
        explain/recursive
         Show the names of all fields below, without descriptions.
        reject-methods='^$'
         Regular expressions for the HTTP methods that the proxy refuses.
        reject-paths='^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach'
         Regular expressions for the paths that the proxy refuses.
        replace
         With --copy-to: delete the original pod.
        replicas
         How many pods there shall be.
        create deployment/replicas=1
         How many pods there shall be.
        request-timeout='0'
         How long one request may take: 10s, 2m; 0 has no limit.
        requests
         What the scheduler keeps free for each container: cpu=100m,memory=64Mi.
        resolve
         With --list: show the values that come from ConfigMaps and Secrets.
        resource
         The resources that the rule is about: pods,deployments.apps,pods/log.
        resource-name
         Only objects with this name; may be given several times.
        resource-version
         Change the object only if it has this resourceVersion now.
        restart='Always'
         When to start an ended container again: Always, OnFailure or Never.
        create cronjob/restart='OnFailure'
         When to start an ended container again: OnFailure or Never.
        retries
         How often to try again when the copy breaks off.
        revision
         Show this revision with its details.
        rollout status/revision
         Wait only for this revision; 0 means the newest.
        rm
         Delete the pod when its container has ended. Needs --stdin or --attach.
        role
         The Role that the subjects get.
        rule
         A rule as HOST/PATH=SERVICE:PORT[,tls=SECRET]; a path that ends with * takes all below it.
        same-node
         With --copy-to: run the copy on the node of the original.
        save-config
         Note the object in an annotation, so that a later apply can compare with it.
        schedule
         When to run, as minute, hour, day, month and weekday: '*/5 * * * *'.
        scopes
         Count only pods of these kinds: BestEffort,NotTerminating.
        selector
         Only objects with these labels: app=web,tier!=back or 'env in (test,prod)'.
        create/selector
         Only objects with these labels: app=web,tier!=back or 'env in (test,prod)'.
        create poddisruptionbudget/selector
         The labels of the pods that the budget protects.
        expose/selector
         The labels of the pods behind the Service; without it those of the exposed object.
        server
         The address of the server: https://192.168.2.204:6443.
        server-print=true
         Let the server make the table.
        server-side
         Let the server merge the object, and note who manages which field.
        serviceaccount
         A service account that gets the role, as NAMESPACE:NAME; may be given several times.
        session-affinity
         ClientIP sends one client to the same pod each time.
        set-image
         With --copy-to: other images for the containers, as NAME=IMAGE.
        set-raw-bytes
         Take the value of a -data property as it is, and encode it in base64.
        share-processes=true
         With --copy-to: let the containers see each other's processes.
        show-capacity
         Show how much of the node's capacity is in use.
        show-events=true
         Show the events; without this flag, only if there is one object.
        show-kind
         Put the type in front of each name.
        show-labels
         Show all labels in a last column.
        show-managed-fields
         Show who manages which field, too.
        since
         Only lines that are not older than this: 5s, 2m, 3h.
        since-time
         Only lines from this time on: 2023-03-15T14:10:00Z.
        skip-wait-for-delete-timeout
         Do not wait for pods that began to end more than this many seconds ago.
        sort-by
         Sort by this field: .metadata.creationTimestamp.
        api-resources/sort-by
         Sort by name or kind.
        stdin
         Send standard input to the container.
        subresource
         Work on this part of the object: status or scale.
        auth can-i/subresource
         Ask about this part of the resource: log, exec.
        sum
         Show the sum in a last line.
        tail=-1
         How many of the last lines to print; -1 prints all.
        target
         Share the processes of this container.
        target-port
         The port of the pods, by number or name; without it that of the Service.
        tcp
         A port of the Service and of its pods, as PORT[:TARGET]; may be given several times.
        template
         The template for -o go-template and -o jsonpath.
        timeout
         How long to wait until the objects are gone; 0 finds a time by itself.
        rollout status/timeout
         How long to wait; 0 has no limit.
        scale/timeout
         How long to wait until the replicas are there; 0 does not wait.
        wait/timeout=30s
         How long to wait; 0 looks once, a negative time waits for a week.
        timestamps
         Put the time in front of each line.
        tls-server-name
         The name that the server's certificate must have, if not that of its address.
        to-revision
         The revision to go back to; 0 means the one before.
        token
         The bearer token to show to the server.
        tty
         Give the command a terminal. Needs --stdin.
        type
         The type of the Secret, which says what its keys are.
        expose/type
         ClusterIP, NodePort, LoadBalancer or ExternalName. The server's default is ClusterIP.
        patch/type='strategic'
         The kind of patch: strategic (lists are merged by key), merge, or json (a list of operations).
        types
         Only events of these types: Normal,Warning.
        unix-socket
         Listen at this Unix socket instead of a port.
        use-protocol-buffers=true
         Ask for the figures in protobuf.
        user
         Use this user of the kubeconfig.
        config set-context/user
         The user that the context is to name.
        create/user
         A user that gets the role; may be given several times.
        set subject/user
         A user that gets the role; may be given several times.
        username
         The user name for the server.
        v
         How much to tell of what is done; from 6 on every request.
        validate='strict'
         What to do about fields that the server does not know: strict refuses the object, warn warns,
         ignore drops them.
        value
         The priority; pods with a higher one are scheduled first.
        verb
         What may be done: get,list,watch or *.
        verbs
         Only resources that support these verbs: list,watch.
        vmodule
         How much to tell, for each source file.
        wait
         Wait until the deleted objects are gone.
        delete/wait=true
         Wait until the deleted objects are gone.
        warnings-as-errors
         End with exit code 1 if the server warned.
        watch
         Go on printing changes until Ctrl-C.
        rollout status/watch=true
         Wait until the rollout is done.
        watch-only
         Print changes only, not what is there already.
        windows-line-endings
         End the lines of the edited file with CR LF.
        www
         A directory whose files to serve, too.
        www-prefix=/static/
         The path under which to serve the files.
        """
}
