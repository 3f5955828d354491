goal: Make the pods of Deployment `<name>` Guaranteed, with 50m of CPU and 64Mi of memory.
command: kubectl set resources
level: 3
topics: [ckad/resources]
view: scheduler
setup: deployment <name>
check: conforms deployment/<name> 'main.resources | .requests = .limits + .requests | amount(.limits.cpu; "50m"), amount(.limits.memory; "64Mi"), amount(.requests.cpu; "50m"), amount(.requests.memory; "64Mi")'
answer: kubectl set resources deploy <name> --limits=cpu=50m,memory=64Mi
note: A missing request defaults to its limit. Every container counts for the class.
alternative: kubectl set resources deploy <name> --limits=cpu=50m,memory=64Mi --requests=cpu=50m,memory=64Mi
nearMiss: kubectl set resources deploy <name> --requests=cpu=50m,memory=64Mi
