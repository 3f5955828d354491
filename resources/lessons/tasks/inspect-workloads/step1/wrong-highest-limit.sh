kubectl get pods -l tier=batch --no-headers \
  -o 'custom-columns=:.spec.containers[0].resources.limits.cpu,:.metadata.name' |
  sort -n | awk 'END {print $2}' > /root/busiest.txt
