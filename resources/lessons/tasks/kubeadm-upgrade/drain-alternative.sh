kubectl cordon controlplane
kubectl drain controlplane --ignore-daemonsets --delete-emptydir-data --disable-eviction
