scheduler-stopped:
  question: The scheduler is stopped. What happens to the pods that are running?
  answer: They run on, and stay ready
  wrong:
    They go back to Pending: A pod is bound to its node once, and for life.
    They run on, but get no traffic: Readiness comes from the kubelet, and traffic from each node's rules.
  explanation: The scheduler only picks a node for each pod that has none. It takes no part in running a pod.
  source: concepts/scheduling-eviction/kube-scheduler/
  competency: Scheduling
  lesson: tour/04-scheduler
  changesCluster: true
  setup: web 2
  run: 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/  # stops kube-scheduler'
  wait: 60
  look: 'kubectl get pods; curl -sI 10.96.0.80 | head -1  # calls Service web'
  picture: cluster
  proof: stopped kube-scheduler && same_containers && shown '1/1 +Running' 2 && shown '200 OK'

scale-without-scheduler:
  question: The scheduler is stopped. You scale a Deployment from two replicas to three. What becomes of the third pod?
  answer: It is created, and gets no node
  wrong:
    It is not created at all: Controllers create pods. The scheduler only places them.
    A kubelet with room starts it: A kubelet runs only the pods that are assigned to its node.
  explanation: The ReplicaSet controller creates the pod, which stays Pending until a scheduler binds it to a node.
  source: concepts/scheduling-eviction/kube-scheduler/
  competency: Scheduling
  lesson: tour/04-scheduler
  changesCluster: true
  setup: |
    web 2
    stop kube-scheduler
  run: kubectl scale deployment web --replicas=3
  wait: 30
  look: kubectl get pods
  picture: cluster
  proof: shown Pending 1 && satisfies pods '[.items[] | select(.spec.nodeName == null)] | length == 1'

node-name:
  question: The scheduler is stopped. You create a pod whose `nodeName` is already set. What happens?
  answer: It starts on the node that it names
  wrong:
    It waits for the scheduler, as Pending: The scheduler ignores a pod that already has a node.
    The API server refuses the field: Whoever creates a pod may set the field.
  explanation: Scheduling does no more than fill in `nodeName`. The kubelet runs any pod that names its node.
  source: concepts/scheduling-eviction/assign-pod-node/#nodename
  competency: Scheduling
  lesson: tour/04-scheduler
  changesCluster: true
  setup: stop kube-scheduler
  run: >-
    kubectl run direct --image=nginx --overrides='{"spec": {"nodeName": "node02"}}'
  wait: 20
  look: kubectl get pods
  picture: cluster
  proof: stopped kube-scheduler && ready pod/direct && equals node02 pod/direct .spec.nodeName

requests-not-usage:
  question: Idle pods have requested nearly all the CPU of each worker. You create a pod that requests one CPU. What happens?
  answer: It waits, with the status Pending
  wrong:
    It runs on the least busy worker: The scheduler adds up requests. It does not measure usage.
    It runs, and an idle pod is evicted: Only a higher priority makes the scheduler evict a pod.
  explanation: A request reserves CPU whether or not the pod uses it, so an idle node can be full.
  source: concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled
  competency: Scheduling
  lesson: repairs/cpu-requests
  shownIn: tour/04-scheduler
  setup: |
    cpus=$(field node/node01 .status.capacity.cpu)
    kubectl create deployment idle --image=nginx --replicas=0
    kubectl set resources deployment/idle --requests=cpu=$((cpus * 1000 - 600))m
    kubectl scale deployment idle --replicas=2
    kubectl rollout status deployment/idle
    kubectl run extra --image=nginx --dry-run=client -o yaml | kubectl set resources --local -f - --requests=cpu=1 -o yaml > one-cpu.yaml
  run: kubectl apply -f one-cpu.yaml
  wait: 20
  look: kubectl get pods
  proof: shown 'extra .*Pending' && same_containers && prints 'Insufficient cpu' field pod/extra .status.conditions

no-rebalancing:
  question: The three pods of a Deployment run on one worker. A second, empty worker becomes available. Where are they ten minutes later?
  answer: Still together on the first worker
  wrong:
    Spread over the two workers: The scheduler spreads new pods, but never looks at a running one again.
    Together on the emptier worker: Kubernetes never moves a pod. It can only replace one.
  explanation: A pod is scheduled once. Only new pods, as after `kubectl rollout restart`, can use the other worker.
  source: concepts/workloads/pods/pod-lifecycle/#pod-lifetime
  competency: Scheduling
  lesson: tasks/topology-spread
  shownIn: tour/04-scheduler
  changesCluster: true
  setup: |
    web_on node01 3
    kubectl cordon node02
  run: kubectl uncordon node02
  wait: 600
  look: kubectl get pods -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName
  picture: cluster
  proof: equals '' node/node02 .spec.unschedulable && same_containers && shown 'web-.* node01' 3

no-execute:
  question: You give a node a `NoExecute` taint. A Deployment's pod runs there, and has no toleration for it. What happens to the pod?
  answer: It is deleted, and replaced on another node
  wrong:
    It is left alone, and goes on running there: That is the effect `NoSchedule`, which only keeps new pods away.
    It is moved to another node, with its name: A pod never changes its node. Its replacement is a new pod.
  explanation: '`NoExecute` evicts the pods that do not tolerate it. The ReplicaSet then creates a new one, which the scheduler places elsewhere.'
  source: concepts/scheduling-eviction/taint-and-toleration/
  competency: Scheduling
  lesson: tasks/dedicated-node
  changesCluster: true
  setup: web_on node01 1
  run: kubectl taint node node01 repair=yes:NoExecute
  wait: 30
  look: kubectl get pods -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName
  proof: new_names && shown 'web-.* node02' 1 && rolled_out deployment/web 1
