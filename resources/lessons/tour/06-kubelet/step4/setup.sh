set -e
. /opt/orrery/lesson.sh
# The learner may have skipped the step that starts it again.
ssh node01 systemctl start kubelet
systemctl stop kubelet
eventually prints NotReady kubectl get node controlplane
