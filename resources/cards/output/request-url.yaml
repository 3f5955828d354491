goal: List the pods so that kubectl also logs the URL that it requests.
command: kubectl get
level: 3
topics: [cka/debug-components, ckad/debugging]
view: api-server
setup: pod <name>
output:
  has:
    the URL of the request for the pods: echo "$(kubectl config view -o 'jsonpath={..server}')/api/v1/namespaces/<namespace>/pods"
answer: kubectl get pods -v=6
note: Level 7 adds the headers, and level 8 adds the bodies.
alternative: kubectl get pods --v 7
nearMiss: kubectl get pods -v=2
