goal: Create a PodDisruptionBudget `<name>` that keeps at least 2 pods with `app=<name>` available.
command: kubectl create poddisruptionbudget
level: 3
topics: [cka/self-healing, cka/lifecycle]
view: controllers
setup: deployment <name> --replicas=3
check: |-
  conforms poddisruptionbudget/<name> '.spec | want(.minAvailable; 2), accept(.selector; selects({app: "<name>"}) and (selects({app: "<other>"}) or selects({}) | not); "app=<name>")'
answer: kubectl create pdb <name> --selector=app=<name> --min-available=2
note: It limits evictions, such as the evictions of `drain`. It does not stop `kubectl delete`.
alternative: kubectl create poddisruptionbudget <name> --min-available 2 --selector app=<name> --dry-run=client -o yaml | kubectl apply -f -
nearMiss: kubectl create pdb <name> --selector=app=<name> --max-unavailable=2
