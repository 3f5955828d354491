exited-container:
  question: The program in the container of a Deployment's pod exits with code 0. What happens?
  answer: The container is restarted in the same pod
  wrong:
    The pod is deleted, and a new pod is created: The pod still exists, so its ReplicaSet has nothing to do.
    The pod is marked Completed, and stays so: That is a Job's pod. A Deployment's pods restart after any exit.
  explanation: With the restart policy `Always`, the kubelet starts a new container in the pod, which keeps its name and address.
  source: concepts/workloads/pods/pod-lifecycle/#restart-policy
  competency: Containerization
  lesson: tour/06-kubelet
  inGuide: true
  setup: web 1
  run: kubectl exec deployment/web -- nginx -s quit
  wait: 20
  look: kubectl get pods
  proof: |
    same_pods && shown '1/1 +Running +1 ' 1
    equals 0 pods '.items[0].status.containerStatuses[0].lastState.terminated.exitCode'

logs-without-kubelet:
  question: A node's kubelet has just stopped. What does `kubectl logs` give you for a pod on that node?
  answer: An error about a connection
  wrong:
    The lines that etcd has stored: Logs are files on the node. They never reach etcd.
    The live log, from the runtime: The API server cannot reach the runtime. It asks the kubelet.
  explanation: The API server fetches logs from the node's kubelet. The container itself keeps running and logging.
  source: concepts/architecture/control-plane-node-communication/
  competency: Debugging
  lesson: tour/06-kubelet
  changesCluster: true
  setup: |
    web_on node01 1
    ssh node01 systemctl stop kubelet
  run: kubectl logs deployment/web
  look: 'curl -sI 10.96.0.80 | head -1  # calls Service web'
  picture: cluster
  proof: shown '10250.*refused' && shown '200 OK'

failed-readiness:
  question: A running container begins to fail its readiness probe. What does Kubernetes do?
  answer: It stops sending the pod a Service's traffic
  wrong:
    It restarts the container in its pod: That is what a liveness probe does.
    It replaces the pod with a new one: An unready pod still counts as a replica.
  explanation: The pod is marked unready, so Services pass it over until the probe succeeds again.
  source: concepts/workloads/pods/pod-lifecycle/#container-probes
  competency: Debugging
  lesson: questions/liveness-or-readiness
  setup: |
    web 1
    kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [{"name": "nginx", "readinessProbe": {"httpGet": {"path": "/index.html", "port": 80}, "periodSeconds": 3}}]}}}}'
    kubectl rollout status deployment/web
    eventually satisfies pods '.items | length == 1'
  run: kubectl exec deployment/web -- rm /usr/share/nginx/html/index.html
  wait: 40
  look: 'kubectl get pods; curl -sS 10.96.0.80 | head -1  # calls Service web'
  proof: same_containers && shown '0/1 +Running +0 ' 1 && shown 'Failed to connect' && [ -z "$(endpoints_of web)" ]
