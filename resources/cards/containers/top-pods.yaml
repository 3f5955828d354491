goal: List the pods of `kube-system` with their CPU and memory usage.
command: kubectl top
keywords: resource usage, metrics
level: 1
topics: [cka/resource-usage, ckad/monitoring]
view: map
setup: await sh -c '[ $(kubectl top pods -n kube-system | wc -l) = $(kubectl get pods -n kube-system | wc -l) ]'
output:
  has:
    the pods of kube-system: names pods -n kube-system
    the pods' CPU and memory usage: with_usage $(names pods -n kube-system)
  lacks:
    requests, which are not usage: lines requests Requests
answer: kubectl top pods -n kube-system
note: Add `--sort-by=cpu` or `--sort-by=memory` to find the busiest pods. `--containers` shows each container.
alternative: kubectl top pod -A --sort-by=memory --no-headers
nearMiss: kubectl get pods -n kube-system -o wide
