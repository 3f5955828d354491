goal: |-
  Create a NetworkPolicy `<name>`. Pods with `app=<name>` accept connections, on any port, only from the pods with `app=<other>` in the namespace `<elsewhere>`. Restrict nothing else.
command: kubectl apply
level: 3
minutes: 3
topics: [cka/network-policies, ckad/network-policies]
view: network
setup: |-
  pod <name> -l app=<name>
  namespace <elsewhere>
check: |-
  conforms networkpolicy/<name> empty
  allows_traffic <elsewhere>/app=<other> <namespace>/app=<name> 1-65535
  only_traffic '<elsewhere>/app=<third> <elsewhere>/ <namespace>/app=<other> later/app=<other> 203.0.113.9' <namespace>/app=<name>
  allows_traffic '<namespace>/app=<name> later/' '<namespace>/app=<third> <namespace>/ 203.0.113.9' 1-65535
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
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: <elsewhere>
        podSelector:
          matchLabels: {app: <other>}
answer: kubectl apply -f <manifest>
note: Two selectors in one item must both match. If they are two items, a match with either is enough.
alternative: |-
  kubectl label namespace <elsewhere> team=a && sed 's|kubernetes.io/metadata.name: .*|team: a|' <manifest> | kubectl apply -f -
nearMiss: sed 's/^      podSelector/    - podSelector/' <manifest> | kubectl apply -f -
