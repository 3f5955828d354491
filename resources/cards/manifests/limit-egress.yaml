goal: |-
  Create a NetworkPolicy `<name>`. Pods with `app=<name>` may connect only to TCP port <port> of this namespace's pods with `app=<other>`, and to port 53 for DNS. Restrict nothing else.
command: kubectl apply
level: 3
minutes: 3
topics: [cka/network-policies, ckad/network-policies]
view: network
setup: |-
  pod <name> -l app=<name>
  pod <other> -l app=<other>
check: |-
  conforms networkpolicy/<name> empty
  allows_traffic <namespace>/app=<name> <namespace>/app=<other> <port>
  allows_traffic <namespace>/app=<name> kube-system/k8s-app=kube-dns 53/UDP
  only_traffic <namespace>/app=<name> '<namespace>/app=<other> <namespace>/ later/app=<other> kube-system/k8s-app=kube-dns 203.0.113.9' '* <namespace>/app=<other> <port>' '* * 53' '* * 53/UDP'
  allows_traffic '<namespace>/app=<third> <namespace>/ later/' '<namespace>/app=<name> 203.0.113.9' 1-65535
manifest: |-
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: <name>
  spec:
    podSelector:
      matchLabels: {app: <name>}
    policyTypes: [Egress]
    egress:
    - to:
      - podSelector:
          matchLabels: {app: <other>}
      ports:
      - port: <port>
    - ports:
      - {port: 53, protocol: UDP}
      - {port: 53, protocol: TCP}
answer: kubectl apply -f <manifest>
note: Without `policyTypes`, a policy restricts ingress too. A port without a protocol is TCP, and DNS mostly uses UDP.
alternative: |-
  sed 's/^  - ports:/  - to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]\n    ports:/' <manifest> | kubectl apply -f -
nearMiss: sed '/policyTypes/d' <manifest> | kubectl apply -f -
