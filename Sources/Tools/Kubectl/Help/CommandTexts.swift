/// How each command is called, and examples of it, as `--help` shows them.
///
/// A line at the margin is the command with what it takes; lines below it are examples, each under a
/// sentence that says what it does.
enum CommandTexts {
    struct Entry {
        /// `create quota NAME --hard=...`.
        var usage: String
        /// Two lines each: `# What it does`, and the command line.
        var examples: [String]
    }

    /// The texts of the command `path` (`create quota`); nil if there are none.
    static func entry(_ path: String) -> Entry? { entries[path] }

    static var names: [String] { entries.keys.sorted() }

    private static let entries: [String: Entry] = {
        var entries: [String: Entry] = [:]
        var path = ""
        for line in table.split(separator: "\n") {
            if line.hasPrefix(" ") {
                entries[path]?.examples.append(String(line.drop { $0 == " " }))
            } else {
                path = Self.path(of: line)
                entries[path] = Entry(usage: String(line), examples: [])
            }
        }
        return entries
    }()

    /// The words of a usage line that name the command: those in small letters, from the left.
    private static func path(of usage: Substring) -> String {
        usage.split(separator: " ").prefix { word in
            word.utf8.allSatisfy { 0x61...0x7A ~= $0 || $0 == UInt8(ascii: "-") }
                && !word.hasPrefix("-")
        }.joined(separator: " ")
    }

    private static let table = """
        annotate TYPE NAME KEY=VALUE... [KEY-...]
          # Note who looks after a Deployment
          kubectl annotate deployment web owner=ana
          # Take the note away again
          kubectl annotate deployment web owner-
        api-resources
          # The resources of the group apps
          kubectl api-resources --api-group=apps
        api-versions
        apply -f FILENAME
          # Make the cluster have what the file says
          kubectl apply -f web.yaml
          # See what the server would make of it, and change nothing
          kubectl apply -f web.yaml --dry-run=server -o yaml
        apply view-last-applied TYPE NAME
          # What was applied to a Deployment last
          kubectl apply view-last-applied deployment web
        attach POD
          # Join the shell that a pod runs
          kubectl attach -it box
        auth can-i VERB TYPE [NAME]
          # May I delete pods here?
          kubectl auth can-i delete pods
          # May a service account read Secrets in the namespace shop?
          kubectl auth can-i get secrets -n shop --as=system:serviceaccount:shop:default
        auth whoami
          # Whom the server takes me for
          kubectl auth whoami
        autoscale TYPE NAME --max=NUMBER
          # Two to five pods, so that each uses 80 percent of the CPU that it asks for
          kubectl autoscale deployment web --min=2 --max=5 --cpu=80%
        certificate approve NAME
          # Let a new user have a certificate
          kubectl certificate approve ana
        certificate deny NAME
          # Refuse a request for a certificate
          kubectl certificate deny ana
        cluster-info
        completion SHELL
          # Complete commands with Tab in this bash
          source <(kubectl completion bash)
        config current-context
        config delete-cluster NAME
          # Forget a cluster
          kubectl config delete-cluster old
        config delete-context NAME
          # Forget a context; its cluster and its user stay
          kubectl config delete-context old
        config delete-user NAME
          # Forget a user
          kubectl config delete-user ana
        config get-clusters
        config get-contexts [NAME...]
          # All contexts; the current one has a star
          kubectl config get-contexts
        config get-users
        config rename-context OLD NEW
          # Give a context a shorter name
          kubectl config rename-context kubernetes-admin@kubernetes admin
        config set PROPERTY VALUE
          # Change the server of a cluster
          kubectl config set clusters.kubernetes.server https://192.168.2.204:6443
        config set-cluster NAME
          # Add a cluster, with its certificate inside the kubeconfig
          kubectl config set-cluster lab --server=https://192.168.2.204:6443 \
        --certificate-authority=/etc/kubernetes/pki/ca.crt --embed-certs
        config set-context NAME|--current
          # Work in the namespace shop from now on
          kubectl config set-context --current --namespace=shop
          # A context for another user of the same cluster
          kubectl config set-context ana --cluster=kubernetes --user=ana
        config set-credentials NAME
          # Add a user with a client certificate
          kubectl config set-credentials ana --client-certificate=ana.crt --client-key=ana.key
        config unset PROPERTY
          # Have no current context
          kubectl config unset current-context
        config use-context NAME
          # Switch to another context
          kubectl config use-context ana
        config view
          # The context in use, with its cluster and its user
          kubectl config view --minify
          # Several kubeconfig files in one that stands alone
          kubectl config view --flatten
        cordon NODE
          # Let no new pods come to a node
          kubectl cordon server5-node1
        cp SOURCE DESTINATION
          # A file into a container
          kubectl cp page.html web:/usr/share/nginx/html/index.html
          # A directory out of one
          kubectl cp web:/var/log/nginx logs
        create -f FILENAME
          # Make the objects in a file
          kubectl create -f web.yaml
          # Make an object that another command writes
          kubectl run web --image=nginx --dry-run=client -o yaml | kubectl create -f -
        create clusterrole NAME --verb=VERB --resource=TYPE
          # Read nodes
          kubectl create clusterrole node-reader --verb=get,list,watch --resource=nodes
        create clusterrolebinding NAME --clusterrole=NAME [--user=NAME] [--group=NAME]
          # Let ana do everything everywhere
          kubectl create clusterrolebinding ana-admin --clusterrole=cluster-admin --user=ana
        create configmap NAME [--from-literal=KEY=VALUE] [--from-file=[KEY=]PATH]
          # Two settings
          kubectl create configmap settings --from-literal=MODE=test --from-literal=CITY=Linz
          # A file; its name becomes the key
          kubectl create configmap nginx --from-file=nginx.conf
        create cronjob NAME --image=IMAGE --schedule=TIMES -- [COMMAND] [ARGUMENT...]
          # Print the date every five minutes
          kubectl create cronjob clock --image=busybox --schedule='*/5 * * * *' -- date
        create deployment NAME --image=IMAGE -- [COMMAND] [ARGUMENT...]
          # Three pods with nginx
          kubectl create deployment web --image=nginx --replicas=3
          # Only the manifest, to go on from
          kubectl create deployment web --image=nginx --dry-run=client -o yaml
        create ingress NAME --rule=HOST/PATH=SERVICE:PORT
          # Requests for shop.example.com go to the Service web
          kubectl create ingress shop --rule='shop.example.com/*=web:80'
          # One exact path, for every host
          kubectl create ingress health --rule='/healthz=web:http'
          # Two paths of one host, each with all below it, for the class nginx
          kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80' --rule='shop.example.com/api*=api:8080'
          # With TLS from the Secret shop-tls
          kubectl create ingress shop --rule='shop.example.com/*=web:80,tls=shop-tls'
          # With an annotation, and a Service for all other requests
          kubectl create ingress shop --annotation=team=shop --default-backend=sorry:80 --rule='shop.example.com/*=web:80'
        create job NAME --image=IMAGE -- [COMMAND] [ARGUMENT...]
          # Run a command once
          kubectl create job hello --image=busybox -- echo hello
          # Run a CronJob's command now
          kubectl create job clock-now --from=cronjob/clock
        create namespace NAME
          # A namespace of one's own
          kubectl create namespace shop
        create poddisruptionbudget NAME --selector=LABELS --min-available=NUMBER
          # Two of the pods with app=web stay, whoever drains nodes
          kubectl create poddisruptionbudget web --selector=app=web --min-available=2
        create priorityclass NAME --value=NUMBER
          # Pods that are scheduled before others
          kubectl create priorityclass important --value=1000 --description='for the shop'
        create quota NAME --hard=LIMITS
          # At most one pod in the namespace
          kubectl create quota small --hard=pods=1
          # Limits for what the pods ask for, too
          kubectl create quota team --hard=pods=10,requests.cpu=4,requests.memory=8Gi
        create role NAME --verb=VERB --resource=TYPE
          # Read pods and their logs in this namespace
          kubectl create role pod-reader --verb=get,list --resource=pods,pods/log
        create rolebinding NAME --role=NAME|--clusterrole=NAME [--user=NAME] [--serviceaccount=NAME]
          # Give the role to ana
          kubectl create rolebinding ana-reads --role=pod-reader --user=ana
          # Give it to a service account
          kubectl create rolebinding bot-reads --role=pod-reader --serviceaccount=default:bot
        create secret docker-registry NAME --docker-username=NAME --docker-password=PASSWORD
          # What nodes need to pull private images
          kubectl create secret docker-registry pull --docker-server=registry.example.com \
        --docker-username=ana --docker-password=secret
        create secret generic NAME [--from-literal=KEY=VALUE] [--from-file=[KEY=]PATH]
          # A password
          kubectl create secret generic database --from-literal=password=secret
        create secret tls NAME --cert=FILE --key=FILE
          # A certificate for an Ingress
          kubectl create secret tls shop --cert=shop.crt --key=shop.key
        create service clusterip NAME [--tcp=PORT[:TARGET]]
          # Port 80 of the Service leads to port 8080 of the pods with app=web
          kubectl create service clusterip web --tcp=80:8080
        create service externalname NAME --external-name=HOST
          # A name in the cluster for a host outside
          kubectl create service externalname database --external-name=db.example.com
        create service loadbalancer NAME --tcp=PORT[:TARGET]
          # A Service that a load balancer outside leads to
          kubectl create service loadbalancer web --tcp=80:8080
        create service nodeport NAME --tcp=PORT[:TARGET]
          # A Service that every node takes requests for
          kubectl create service nodeport web --tcp=80:8080 --node-port=30080
        create serviceaccount NAME
          # An account for a program in a pod
          kubectl create serviceaccount bot
        create token SERVICEACCOUNT
          # A token that is valid for ten minutes
          kubectl create token bot --duration=10m
        debug TYPE/NAME|POD --image=IMAGE
          # A shell beside the containers of a pod
          kubectl debug -it web --image=busybox
          # A shell on a node
          kubectl debug -it node/server5-node1 --image=busybox
        delete TYPE NAME...|-l LABELS|-f FILENAME
          # One pod
          kubectl delete pod web
          # Everything that a file names
          kubectl delete -f web.yaml
        describe TYPE [NAME]
          # A pod with its events, which say why it does not start
          kubectl describe pod web
          # A node with its pods
          kubectl describe node server5-node1
        diff -f FILENAME
          # What apply would change
          kubectl diff -f web.yaml
        drain NODE
          # Empty a node before work on it
          kubectl drain server5-node1 --ignore-daemonsets
        edit TYPE NAME
          # Change a Deployment in an editor
          kubectl edit deployment web
        events
          # What happened to a pod
          kubectl events --for=pod/web
          # Warnings of all namespaces
          kubectl events -A --types=Warning
        exec POD -- COMMAND [ARGUMENT...]
          # The variables of a container
          kubectl exec web -- env
          # A shell in a container
          kubectl exec -it web -- sh
        explain TYPE[.FIELD...]
          # What a field of a pod is for
          kubectl explain pod.spec.restartPolicy
          # The names of all fields of a container
          kubectl explain pod.spec.containers --recursive
        expose TYPE NAME --port=PORT
          # A Service in front of a Deployment
          kubectl expose deployment web --port=80
          # The same, from outside the cluster
          kubectl expose deployment web --port=80 --type=NodePort
        get TYPE [NAME...]
          # The pods, with their nodes and addresses
          kubectl get pods -o wide
          # Everything about one pod
          kubectl get pod web -o yaml
        kustomize [DIRECTORY]
          # What apply -k would send
          kubectl kustomize overlays/production
        label TYPE NAME KEY=VALUE... [KEY-...]
          # Add a label to a pod
          kubectl label pod web tier=front
          # Give it another value
          kubectl label pod web tier=back --overwrite
        logs POD [-c CONTAINER]
          # What a container has printed, and what it prints from now on
          kubectl logs -f web
          # Why it ended the last time
          kubectl logs --previous web
        options
        patch TYPE NAME -p PATCH
          # Change one field
          kubectl patch deployment web -p '{"spec":{"replicas":2}}'
        port-forward TYPE/NAME|POD [LOCAL:]PORT...
          # Port 8080 here leads to port 80 of the pod
          kubectl port-forward web 8080:80
        proxy
          # Talk to the API with curl, without credentials
          kubectl proxy --port=8001
        replace -f FILENAME
          # Put the object in the file in the place of the one that is there
          kubectl replace -f web.yaml
          # The same for what cannot be changed: delete it first
          kubectl replace --force -f web.yaml
        rollout history TYPE NAME
          # The revisions of a Deployment, and what is in one of them
          kubectl rollout history deployment web --revision=2
        rollout pause TYPE NAME
          # Collect several changes
          kubectl rollout pause deployment web
        rollout restart TYPE NAME
          # Replace all pods, one after another
          kubectl rollout restart deployment web
        rollout resume TYPE NAME
          # Carry out what was collected
          kubectl rollout resume deployment web
        rollout status TYPE NAME
          # Wait until all pods are new
          kubectl rollout status deployment web
        rollout undo TYPE NAME
          # Back to the revision before
          kubectl rollout undo deployment web
          # Back to a certain one
          kubectl rollout undo deployment web --to-revision=2
        run NAME --image=IMAGE -- [COMMAND] [ARGUMENT...]
          # A pod with nginx
          kubectl run web --image=nginx
          # A shell in a pod that is gone afterwards
          kubectl run -it --rm box --image=busybox --restart=Never -- sh
        scale TYPE NAME --replicas=NUMBER
          # Five pods
          kubectl scale deployment web --replicas=5
          # Five, if there are three now
          kubectl scale deployment web --current-replicas=3 --replicas=5
        set env TYPE NAME KEY=VALUE... [KEY-...]
          # Set one variable and take another away
          kubectl set env deployment web MODE=test CITY-
          # List the variables
          kubectl set env deployment web --list
        set image TYPE NAME CONTAINER=IMAGE...
          # A newer image for one container
          kubectl set image deployment web nginx=nginx:1.29
        set resources TYPE NAME [--limits=AMOUNTS] [--requests=AMOUNTS]
          # What each container needs, and what it may use at most
          kubectl set resources deployment web --requests=cpu=100m --limits=cpu=500m,memory=256Mi
        set selector TYPE NAME LABELS
          # Let a Service lead to other pods
          kubectl set selector service web app=shop
        set serviceaccount TYPE NAME ACCOUNT
          # The account of a Deployment's pods
          kubectl set serviceaccount deployment web bot
        set subject TYPE NAME [--user=NAME] [--group=NAME] [--serviceaccount=NAME]
          # Give a role to one more user
          kubectl set subject rolebinding ana-reads --user=bert
        taint TYPE NAME KEY[=VALUE]:EFFECT...
          # Only pods that tolerate it come to the node
          kubectl taint nodes server5-node1 only=tests:NoSchedule
          # Take it away again
          kubectl taint nodes server5-node1 only=tests:NoSchedule-
        top node [NAME]
        top pod [NAME]
        uncordon NODE
          # Let pods come again
          kubectl uncordon server5-node1
        version
          # The version of kubectl alone
          kubectl version --client
        wait TYPE NAME --for=WHAT
          # Until a pod is ready, at most a minute
          kubectl wait pod web --for=condition=Ready --timeout=60s
          # Until it is gone
          kubectl wait pod web --for=delete
        """
}
