goal: Raise the CPU request of the running pod `<name>` to 50m, in place. Its container has the same name.
command: kubectl patch
level: 3
topics: [ckad/resources]
view: runtime
setup: pod <name> --override-type=strategic --overrides='{"spec":{"containers":[{"name":"<name>","resources":{"requests":{"cpu":"20m"}}}]}}'
check: conforms pod/<name> 'amount(.spec.containers[0].resources.requests.cpu; "50m"), must(.metadata.generation > 1; "was replaced")'
answer: kubectl patch pod <name> --subresource=resize -p '{"spec":{"containers":[{"name":"<name>","resources":{"requests":{"cpu":"50m"}}}]}}'
note: A resize must keep the pod's QoS class.
alternative: kubectl get pod <name> -o yaml | sed 's/ 20m$/ 50m/' | kubectl replace --subresource=resize -f -
nearMiss: kubectl get pod <name> -o yaml | sed 's/ 20m$/ 50m/' | kubectl replace --force -f -
