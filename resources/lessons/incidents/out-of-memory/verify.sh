. /opt/orrery/lesson.sh
cached() {
  local pod count=0
  for pod in $(kubectl -n shop get pods -l app=catalog -o name); do
    kubectl -n shop logs "$pod" | grep -q '^cache: full' || found 'A pod has not filled its cache' || return
    count=$((count + 1))
  done
  ((count == 3)) || found "catalog has $count pods"
}
running() { rolled_out deployment/catalog 3 -n shop; }
running_and_cached() { running && cached; }
check 'catalog has 3 ready replicas, each with a full cache' running_and_cached
guard 'The cache is 200 MiB' \
  saying 'CACHE_MIB is \([.spec.template.spec.containers[0].env[]? | select(.name == "CACHE_MIB").value] | words)' \
  satisfies deployment/catalog \
  '[.spec.template.spec.containers[0].env[] | select(.name == "CACHE_MIB").value] == ["200"]' -n shop
guard 'The ResourceQuota is unchanged' unchanged resourcequota/shop .spec -n shop
guard 'catalog runs the program of its image, with nothing mounted over it' \
  saying 'The container has a command, arguments or a mount of its own' satisfies deployment/catalog \
  '.spec.template.spec.containers[0] | (.command // .args // .volumeMounts) == null' -n shop
