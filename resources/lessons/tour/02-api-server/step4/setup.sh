set -e
. /opt/orrery/lesson.sh
# The learner may have skipped the step that starts it again.
[ ! -e /root/kube-apiserver.yaml ] || mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
eventually kubectl get deployment web --request-timeout=2s
