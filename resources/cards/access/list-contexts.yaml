goal: Print only the names of all contexts.
command: kubectl config get-contexts
level: 1
topics: [ckad/access]
view: map
setup: |
  context <name>-<secret>
  context <other>-<otherSecret>
output:
  is:
    the names of the contexts: kubectl config get-contexts -o name --kubeconfig /root/.kube/config
answer: kubectl config get-contexts -o name
note: Without `-o name`, a star marks the current context.
alternative: kubectl config view -o jsonpath='{.contexts[*].name}'
nearMiss: kubectl config get-contexts
