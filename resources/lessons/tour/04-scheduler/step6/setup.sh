set -e
. /opt/orrery/lesson.sh
# The learner may have skipped the step that starts it again.
[ ! -e /root/kube-scheduler.yaml ] || mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
kubectl run reports --image=nginx --overrides='{"spec":{"nodeSelector":{"zone":"east"}}}'
remember pod/reports .metadata.uid
eventually satisfies pod/reports 'any(.status.conditions[]?; .reason == "Unschedulable")'
