kube-proxy-stopped:
  question: kube-proxy, in its default mode, is stopped on each node. What happens to a Service whose pods do not change?
  answer: Old and new connections work
  wrong:
    Old connections work, and new ones fail: The kernel picks a pod for each new connection, by rules that are still there.
    Old and new connections fail: Despite its name, no traffic passes through kube-proxy.
  explanation: kube-proxy writes rules into each node's kernel, which outlive it. They go stale only when Services or pods change.
  source: reference/networking/virtual-ips/
  competency: Networking
  lesson: tour/08-kube-proxy
  changesCluster: true
  setup: web 2
  run: kubectl delete daemonset kube-proxy -n kube-system
  wait: 60
  look: 'curl -sI 10.96.0.80 | head -1  # calls Service web'
  picture: cluster
  proof: stopped kube-proxy && satisfies pods '.items == []' -A -l k8s-app=kube-proxy && shown '200 OK'

new-service-without-proxy:
  question: kube-proxy is stopped on each node. You create a Service for pods that are ready. What does the Service get?
  answer: A cluster IP that does not answer
  wrong:
    A cluster IP that reaches the pods: An address does nothing until kube-proxy writes rules for it.
    No cluster IP, for the time being: The API server assigns the address, not kube-proxy.
  explanation: The control plane gives the Service its address and endpoints. Only kube-proxy turns them into rules on the nodes.
  source: reference/networking/virtual-ips/
  competency: Troubleshooting
  lesson: tour/08-kube-proxy
  changesCluster: true
  setup: |
    web 2
    kubectl delete daemonset kube-proxy -n kube-system --cascade=foreground
  run: kubectl expose deployment web --name=new --port=80
  wait: 20
  look: curl -sS -m 1 $(kubectl get service new -o jsonpath={.spec.clusterIP})
  picture: cluster
  proof: |
    shown 'curl: \((7|28)\)' && prints '^10\.' field service/new .spec.clusterIP
    [ "$(endpoints_of new | wc -l)" = 2 ]

selected-by-label:
  question: You made a Service with `kubectl expose deployment`. You now start a separate pod with the label that the Service selects. What happens?
  answer: The pod gets a share of the traffic
  wrong:
    The Service ignores the pod: A Service knows nothing of Deployments. It has only a selector.
    The Deployment deletes the pod: Its ReplicaSet also selects by `pod-template-hash`, which this pod lacks.
  explanation: A Service sends traffic to every ready pod in its namespace that matches its selector, whoever created it.
  source: concepts/services-networking/service/#defining-a-service
  competency: Networking
  lesson: tasks/labels-selectors
  setup: web 1
  run: kubectl run stray --image=httpd --labels=app=web
  wait: 30
  look: for i in $(seq 20); do curl -sI 10.96.0.80 | grep Server; done | sort | uniq -c
  picture: cluster
  proof: shown 'Server. Apache' && shown 'Server. nginx' && ready pod/stray

stable-address:
  question: The pods behind a Service are replaced by new ones. Which IP addresses change?
  answer: Those of the pods
  wrong:
    Those of the pods and the Service: A Service keeps its cluster IP for as long as it exists.
    None, as each is handed on: A new pod gets whichever address is free on its node.
  explanation: Pods' addresses come and go, which is why clients call a Service. Its endpoints follow the pods.
  source: concepts/services-networking/service/
  competency: Networking
  lesson: tasks/first-service
  inGuide: true
  setup: |
    web 2
    field pods '.items[*].status.podIP' | tr ' ' '\n' > /tmp/addresses
  run: kubectl describe svc web | grep -E '^(IP|Endpoints):'; kubectl rollout restart deployment web
  wait: 40
  look: kubectl describe svc web | grep -E '^(IP|Endpoints):'
  proof: |
    new_names && shown '^IP. +10.96.0.80' && responds web 80
    field pods '.items[*].status.podIP' | tr ' ' '\n' | not grep -Fxf /tmp/addresses

node-port:
  question: A NodePort Service has one pod, on `node01`. With default settings, what happens when you call its port on `node02`?
  answer: The pod on `node01` answers you
  wrong:
    The connection is refused: Every node has rules for the port, whether or not it has a pod.
    You are redirected to `node01`: The rules rewrite packets. They know nothing of HTTP.
  explanation: Each node forwards a node port to any ready pod of the Service, also across the pod network.
  source: concepts/services-networking/service/#type-nodeport
  competency: Networking
  lesson: questions/service-types
  shownIn: tasks/expose-deployment
  setup: |
    web_on node01 1
    kubectl delete service web
  run: kubectl create service nodeport web --tcp=80 --node-port=30080
  look: curl -sI node02:30080 | head -2
  picture: cluster
  proof: shown '200 OK' && equals node01 pods '.items[*].spec.nodeName'

ingress-without-controller:
  question: In a cluster with nothing extra installed, you create an Ingress for a Service. What routes its requests?
  answer: Nothing that the cluster has
  wrong:
    kube-proxy, on each node: kube-proxy implements Services, and does not read HTTP.
    A proxy that is started for it: The controller manager has no controller for Ingresses.
  explanation: An Ingress is only a set of rules. It gets an address once you install an Ingress controller.
  source: concepts/services-networking/ingress/#prerequisites
  competency: Networking
  lesson: questions/ingress-or-load-balancer
  shownIn: tour/12-dns-ingress
  setup: web 1
  run: kubectl create ingress web --rule='shop.example/*=web:80'
  wait: 60
  look: >-
    kubectl get ingress; curl -sS -H 'Host: shop.example' node01
  proof: satisfies ingress/web '.status.loadBalancer.ingress == null' && shown 'Failed to connect' && same_containers
