goal: List everything that the ServiceAccount `<name>` may do in its namespace, `<namespace>`.
command: kubectl auth can-i
keywords: permissions, roles
level: 3
topics: [cka/rbac, ckad/service-accounts]
view: api-server
setup: |
  kubectl create serviceaccount <name>
  kubectl create role <other> --verb=get --resource=configmaps --resource-name=<secret>
  kubectl create rolebinding <other> --role=<other> --serviceaccount=<namespace>:<name>
output:
  has:
    the rights that <name> was given: lines '<secret> configmaps get'
    the rights that every ServiceAccount has: lines /healthz
answer: kubectl auth can-i --list --as=system:serviceaccount:<namespace>:<name>
note: The list combines all the account's bindings, including the bindings of its groups.
alternative: kubectl --as system:serviceaccount:<namespace>:<name> -n <namespace> auth can-i --list --no-headers
nearMiss: kubectl auth can-i --list --as=<name>
