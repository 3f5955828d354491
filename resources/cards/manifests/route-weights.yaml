goal: Create an HTTPRoute `<name>` on Gateway `edge`, for the host `<name>.example.com`. Send 20% of all requests to Service `<other>`, and the rest to `<third>`. Both have the port <port>.
command: kubectl apply
level: 3
minutes: 2
topics: [cka/gateway, ckad/strategies]
view: network
setup: |-
  gateway edge
  for each in <other> <third>; do pod $each -l app=$each; kubectl create service clusterip $each --tcp=<port>:80; done
check: |-
  conforms httproute/<name> 'attached("edge"; "<name>.example.com"), (("/", "/a/b") as $path | want("the percentages for \($path) of"; routed($path); {"<other>:<port>": 20, "<third>:<port>": 80}))'
manifest: |-
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata:
    name: <name>
  spec:
    parentRefs:
    - name: edge
    hostnames: [<name>.example.com]
    rules:
    - backendRefs:
      - {name: <other>, port: <port>, weight: 20}
      - {name: <third>, port: <port>, weight: 80}
answer: kubectl apply -f <manifest>
note: Weights are proportions within one rule. If two rules match equally well, the first rule takes every request.
alternative: |-
  sed 's/, weight: 20//; s/weight: 80/weight: 4/' <manifest> | kubectl apply -f -
nearMiss: |-
  sed 's/^    - {name: <third>/  - backendRefs:\n&/' <manifest> | kubectl apply -f -
