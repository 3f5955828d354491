. /opt/orrery/lesson.sh
eventually satisfies pods.metrics.k8s.io '.items | length == 4' -l tier=batch
kubectl top pods --no-headers | grep -wFf <(kubectl get pods -l tier=batch -o name | cut -d/ -f2) |
  sort -k2 -n | tail -1 | { read -r name rest; printf 'pod/%s' "$name"; } > /root/busiest.txt
