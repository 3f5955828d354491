set -e
. /opt/orrery/lesson.sh
# The learner may have skipped the step that starts it again.
[ ! -e /root/cloud-controller-manager.yaml ] || mv /root/cloud-controller-manager.yaml /etc/kubernetes/manifests/
kubectl create deployment api --image=nginx
kubectl rollout status deployment/api
