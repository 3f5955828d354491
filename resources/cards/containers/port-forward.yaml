goal: Make port 80 of Service `<name>` answer at `localhost:<port>`.
command: kubectl port-forward
level: 2
topics: [ckad/services, cka/debug-network]
view: map
setup: |
  deployment <name>
  kubectl expose deployment <name> --port=80
check: curl -s -m 1 localhost:<port> | grep -q nginx || found 'The Service does not answer at localhost:<port>'
answer: kubectl port-forward svc/<name> <port>:80 &
note: The local port comes first. The tunnel goes through the API server to one pod, and does not use the Service's rules.
alternative: kubectl port-forward deploy/<name> <port>:80 > /dev/null &
nearMiss: kubectl port-forward svc/<name> 80:<port> &
