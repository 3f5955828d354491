goal: |-
  Create a NetworkPolicy `<name>`. Pods with `app=<name>` accept connections only from this namespace's pods with `app=<other>`, and only on TCP port <port>. Restrict nothing else.
command: kubectl apply
level: 2
minutes: 3
topics: [cka/network-policies, ckad/network-policies]
view: network
setup: |-
  pod <name> -l app=<name>
  pod <other> -l app=<other>
check: |-
  conforms networkpolicy/<name> empty
  allows_traffic <namespace>/app=<other> <namespace>/app=<name> <port>
  only_traffic '<namespace>/app=<other> <namespace>/app=<third> <namespace>/ later/app=<other> 203.0.113.9' <namespace>/app=<name> '<namespace>/app=<other> * <port>'
  allows_traffic '<namespace>/app=<name> <namespace>/app=<other> later/' '<namespace>/app=<third> <namespace>/ 203.0.113.9' 1-65535
manifest: |-
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: <name>
  spec:
    podSelector:
      matchLabels: {app: <name>}
    policyTypes: [Ingress]
    ingress:
    - from:
      - podSelector:
          matchLabels: {app: <other>}
      ports:
      - port: <port>
answer: kubectl apply -f <manifest>
note: |-
  `from` and `ports` of one rule must both match. A dash before `ports` would start a second rule.
alternative: |-
  sed 's/matchLabels: {app: <other>}/matchExpressions: [{key: app, operator: In, values: [<other>]}]/' <manifest> | kubectl apply -f -
nearMiss: sed 's/^    ports:/  - ports:/' <manifest> | kubectl apply -f -
