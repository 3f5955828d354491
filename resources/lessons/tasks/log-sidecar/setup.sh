set -e
. /opt/orrery/lesson.sh
kubectl create deployment legacy --image=busybox -- sh -c 'trap exit TERM; mkdir -p /var/log/app
while true; do echo "order accepted by $(hostname): $RANDOM" >> /var/log/app/app.log; sleep 3; done'
remember deployment/legacy '.spec.template.spec.containers[?(@.name=="busybox")].command'
