set -e
. /opt/orrery/lesson.sh
kubectl taint node node04 maintenance=true:NoSchedule
kubectl drain node04 --ignore-daemonsets --delete-emptydir-data
remember nodes '.items[*].metadata.labels} {.items[*].spec.unschedulable'
