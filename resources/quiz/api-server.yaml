api-server-stopped:
  question: The API server is stopped. A client then calls a Service that worked before. What happens to the call?
  answer: A pod answers it as usual
  wrong:
    The connection is refused: Calls to an application do not pass through the API server.
    It waits for the API server: No component asks the API server about a single call.
  explanation: The API server is for managing the cluster. Pods and each node's network rules work on without it, but nothing can be changed.
  source: tasks/debug/debug-cluster/#specific-scenarios
  competency: Troubleshooting
  lesson: tour/02-api-server
  changesCluster: true
  setup: web 2
  run: 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/  # stops kube-apiserver'
  wait: 100
  look: 'kubectl get pods 2>&1 | tail -1; curl -sI 10.96.0.80 | head -1  # calls Service web'
  picture: cluster
  proof: shown 'refused' && shown '200 OK'

restart-without-api-server:
  question: The API server is stopped. A pod's container then exits. When does it run again?
  answer: Within seconds, on its own node
  wrong:
    Once the API server is back: The kubelet already knows its pods, and needs no order to restart a container.
    After five minutes, on another node: Replacing a pod takes controllers, which work only through the API server.
  explanation: The kubelet remembers the pods of its node, and restarts their containers by itself. It reports that later.
  source: concepts/workloads/pods/pod-lifecycle/#restart-policy
  competency: Troubleshooting
  lesson: tour/02-api-server
  changesCluster: true
  setup: |
    web_on node01 1
    stop kube-apiserver
  run: ssh node01 'crictl stop $(crictl ps -q --name nginx)'
  wait: 20
  look: ssh node01 crictl ps -a --name nginx | cut -c41-110
  proof: shown 'Running +nginx +1 ' && not kubectl get pods

unknown-image:
  question: You create a pod with an image tag that does not exist. How far does the pod get?
  answer: It is assigned to a node, and waits there
  wrong:
    It is refused by the API server, and not stored: The API server checks the form of an object. It never asks a registry.
    It is stored, and the scheduler gives it no node: The scheduler does not know whether an image can be pulled.
  explanation: Only the node's runtime pulls images, so the mistake shows last, as `ErrImagePull` and then `ImagePullBackOff`.
  source: concepts/containers/images/#imagepullbackoff
  competency: Containerization
  lesson: questions/image-pull-back-off
  shownIn: tasks/first-application
  run: kubectl run typo --image=nginx:1.999
  wait: 30
  look: kubectl get pod typo -o custom-columns=NODE:.spec.nodeName,STATUS:..waiting.reason
  picture: cluster
  proof: shown 'node0[12] +(ErrImagePull|ImagePullBackOff)'

api-groups:
  question: Under which path does the API serve Deployments?
  answer: '`/apis/apps/v1`'
  wrong:
    '`/api/v1`': That is the core group, with pods, Services and nodes.
    '`/apis/extensions/v1beta1`': Old manifests use that group, but it is no longer served.
  explanation: Deployments are in the named group `apps`. Their `apiVersion`, `apps/v1`, is that part of the path.
  source: reference/using-api/#api-groups
  competency: Kubernetes Core Concepts
  lesson: tour/02-api-server
  inGuide: true
  run: kubectl create deployment web --image=nginx -v=6 2>&1 | grep POST | grep -o 'https.*deployments'
  wait: 10
  look: kubectl api-resources | grep ^deployments
  proof: |
    shown '/apis/apps/v1/namespaces/default/deployments'
    not kubectl get --raw /api/v1/namespaces/default/deployments
    not kubectl get --raw /apis/extensions/v1beta1/namespaces/default/deployments

default-rights:
  question: In a cluster with RBAC, the `default` ServiceAccount lists the pods of its own namespace. What does it get?
  answer: A Forbidden error
  wrong:
    The pods of that namespace: Being in a namespace gives an account no rights there.
    An empty list: RBAC allows or denies a whole request. It does not filter the result.
  explanation: A ServiceAccount is only an identity. It may read no objects until a binding gives it a role.
  source: concepts/security/service-accounts/#default-service-accounts
  competency: Security
  lesson: tasks/service-account
  setup: web 1
  run: kubectl get pods --as=system:serviceaccount:default:default
  picture: api-server
  proof: shown 'Forbidden.*cannot list resource "pods"'
