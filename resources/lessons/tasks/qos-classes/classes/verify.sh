. /opt/orrery/guaranteed.sh
created() { field pod/cache .kind || found 'There is no pod `cache` yet. Save the file, and run `kubectl apply -f cache.yaml`'; }
limited() {
  created && conforms pod/cache '.spec.containers[0].resources.limits
    | (amount("a CPU limit of"; .cpu; "50m"; "50m"), amount("a memory limit of"; .memory; "64Mi"; "64Mi"))
    + ". Correct the file, and run `kubectl replace --force -f cache.yaml`"'
}
classed() { created && guaranteed pod/cache .spec && ready pod/cache; }
check 'cache has limits of 50m and 64Mi' from_file cache.yaml limited
check 'It is Guaranteed, and runs' classed
