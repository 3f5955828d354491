goal: Give Deployment `<name>` a Service of the same name, whose port <port> leads to port 80 of its pods.
command: kubectl expose
level: 1
topics: [ckad/services, cka/services]
view: kube-proxy
setup: deployment <name>
check: |-
  conforms service/<name> 'want(.spec.selector; {app: "<name>"}), forwards("<port>"; "80")'
answer: kubectl expose deploy <name> --port=<port> --target-port=80
note: |-
  `expose` copies the selector. Without `--target-port`, the target port is the same as `--port`.
alternative: kubectl create service clusterip <name> --tcp=<port>:80
nearMiss: kubectl expose deploy <name> --port=<port>
