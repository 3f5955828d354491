goal: |-
  Create a NetworkPolicy `<name>`. Pods with `app=<name>` may connect only to the addresses in `192.0.2.0/24`, except `192.0.2.<count>`. They need no DNS. Restrict nothing else.
command: kubectl apply
level: 3
minutes: 2
topics: [cka/network-policies, ckad/network-policies, cks/network-policies]
view: network
setup: pod <name> -l app=<name>
check: |-
  conforms networkpolicy/<name> empty
  allows_traffic <namespace>/app=<name> '192.0.2.1 192.0.2.2 192.0.2.6 192.0.2.254' 1-65535
  only_traffic <namespace>/app=<name> '192.0.2.<count> 192.0.3.1 192.0.1.254 203.0.113.9 <namespace>/ later/'
  allows_traffic '<namespace>/ later/' '<namespace>/app=<name> 203.0.113.9' 1-65535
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
      - ipBlock:
          cidr: 192.0.2.0/24
          except: [192.0.2.<count>/32]
answer: kubectl apply -f <manifest>
note: |-
  `except` takes ranges, so one address needs `/32`. Policies can only allow traffic, so a second rule could not block that address.
alternative: |-
  sed 's/matchLabels: {app: <name>}/matchExpressions: [{key: app, operator: In, values: [<name>]}]/' <manifest> | kubectl apply -f -
nearMiss: sed '/except/d' <manifest> | kubectl apply -f -
