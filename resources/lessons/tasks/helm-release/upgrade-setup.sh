. /opt/orrery/lesson.sh
remember deployments '.items[*].metadata.uid' -n site -l app.kubernetes.io/instance=web
