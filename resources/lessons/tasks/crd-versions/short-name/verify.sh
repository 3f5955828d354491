. /opt/orrery/crd-versions.sh
abbreviated() {
  crd '.spec.names.shortNames | must(.; "has no `shortNames` yet. Add them in `crd.yaml`"),
    must(any(.[]; . == "ch"); "has the `shortNames` `\(join(", "))`. Add `ch`")' || return
  kubectl get ch sessions || found '`kubectl get ch` does not find Cache `sessions` yet'
}
check 'kubectl get ch lists the Caches' applied abbreviated
guard 'kubectl get caches shows the shards' shows_shards
guard 'v1 is the storage version' stores_v1
guard 'v1alpha1 is served as deprecated' deprecates_old
guard 'Cache sessions is kept' sessions_kept
