kubectl drain controlplane --ignore-daemonsets --delete-emptydir-data
