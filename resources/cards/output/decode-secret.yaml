goal: Print only the decoded value of the key `password` in Secret `<name>`.
command: kubectl get
keywords: read or view base64 contents
level: 2
topics: [ckad/secrets, cka/configuration]
view: api-server
setup: kubectl create secret generic <name> --from-literal=password=<secret> --from-literal=user=<user>
output:
  is:
    the decoded password: lines <secret>
answer: kubectl get secret <name> -o jsonpath='{.data.password}' | base64 -d
note: |-
  Base64 is an encoding and does not protect the value. Anyone who may get a Secret can read it.
alternative: kubectl get secret <name> -o go-template='{{.data.password | base64decode}}'
nearMiss: kubectl get secret <name> -o jsonpath='{.data.password}'
