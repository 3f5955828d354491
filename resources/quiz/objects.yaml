across-namespaces:
  question: A cluster has no NetworkPolicies. A pod in the namespace `team` calls the Service `web.default.svc.cluster.local`. What happens?
  answer: The call reaches one of the Service's pods
  wrong:
    The name does not resolve there: Only the short name is limited to the Service's own namespace.
    The name resolves, but the call is dropped: A namespace is no network boundary.
  explanation: Namespaces separate names, rights and quotas. Traffic between them is open until a NetworkPolicy restricts it.
  source: concepts/services-networking/network-policies/
  competency: Security
  lesson: questions/service-in-other-namespace
  setup: |
    web 1
    kubectl create namespace team
    eventually kubectl get serviceaccount default -n team
  run: kubectl run client -n team --image=busybox --restart=Never -- wget -qO- web.default.svc.cluster.local
  wait: 20
  look: kubectl logs client -n team | grep title
  proof: shown 'Welcome to nginx'

deleted-namespace:
  question: You delete a namespace in which a Deployment still runs. What happens?
  answer: The Deployment is deleted with it
  wrong:
    The namespace is left as it was: A namespace need not be empty to be deleted.
    The Deployment moves to `default`: An object can never change its namespace.
  explanation: The namespace controller deletes everything in the namespace, and then the namespace goes.
  source: tasks/administer-cluster/namespaces/#deleting-a-namespace
  competency: Administration
  lesson: tasks/namespaces
  setup: |
    kubectl create namespace team
    kubectl create deployment shop --image=nginx -n team
    kubectl rollout status deployment/shop -n team
    eventually kubectl top nodes
  run: kubectl delete namespace team
  wait: 60
  look: kubectl get deployments -A
  proof: absent namespace/team && shown coredns && not shown shop

apply-after-scale:
  question: >-
    You applied a manifest with `replicas: 2`, and then scaled the Deployment to four. You apply the unchanged file again. What happens?
  answer: It goes back to two replicas
  wrong:
    It stays at four replicas: '`kubectl apply` compares the file with the live object, not only with the last file.'
    kubectl reports a conflict: Only server-side apply, which is not the default, reports conflicts.
  explanation: A manifest declares the desired state. Applying it sets every field that it names, whatever a command did in between.
  source: concepts/workloads/controllers/deployment/#replicas
  competency: Application Delivery
  lesson: questions/apply-or-create
  inGuide: true
  setup: |
    kubectl create deployment web --image=nginx --replicas=2 --dry-run=client -o yaml > web.yaml
    kubectl apply -f web.yaml
    kubectl scale deployment web --replicas=4
    kubectl rollout status deployment/web
  run: kubectl apply -f web.yaml
  wait: 20
  look: kubectl get deployment web
  proof: shown configured && rolled_out deployment/web 2

annotation-selector:
  question: A ready pod has `app=shop` as an annotation. You create a Service with the selector `app=shop`. What does the Service get?
  answer: A cluster IP, and no endpoint
  wrong:
    A cluster IP, and that pod as an endpoint: Selectors read only labels.
    A rejection from the API server: A selector may match nothing. Pods can come later.
  explanation: Labels identify objects, for selectors. Annotations hold other data, and nothing selects by them.
  source: concepts/overview/working-with-objects/annotations/
  competency: Kubernetes Core Concepts
  lesson: tour/10-configuration
  setup: pod shop --annotations=app=shop
  run: kubectl create service clusterip shop --tcp=80
  look: kubectl describe service shop | grep -E '^(Selector|IP|Endpoints):'
  proof: shown 'Selector. +app=shop' && shown '^IP. +10\.' && [ -z "$(endpoints_of shop)" ]

changed-configmap:
  question: A Deployment's container gets a variable from a ConfigMap. You change the value there. When does the container see it?
  answer: When you next restart the container
  wrong:
    Within about a minute, as it runs: That holds for a ConfigMap that is mounted as files.
    After the rollout that the change starts: Only a change to the pod template starts a rollout.
  explanation: Variables are set when a container starts. Use `kubectl rollout restart` to get new ones.
  source: concepts/configuration/configmap/
  competency: Application Delivery
  lesson: questions/configmap-change
  shownIn: tour/10-configuration
  setup: |
    kubectl create configmap settings --from-literal=COLOUR=red
    kubectl create deployment web --image=nginx --replicas=0
    kubectl set env deployment/web --from=configmap/settings
    kubectl scale deployment web --replicas=1
    kubectl rollout status deployment/web
  run: >-
    kubectl patch configmap settings -p '{"data": {"COLOUR": "blue"}}'
  wait: 180
  look: kubectl exec deployment/web -- printenv COLOUR
  proof: |
    equals blue configmap/settings .data.COLOUR && shown '^red$' && same_containers
    kubectl exec deployment/web -- nginx -s stop; sleep 20
    prints blue kubectl exec deployment/web -- printenv COLOUR
