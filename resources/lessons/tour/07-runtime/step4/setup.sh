set -e
. /opt/orrery/lesson.sh
# The learner may have skipped the step that starts it again.
ssh node01 systemctl start containerd
kubectl run docs --image=nginx
eventually ready pod/docs
remember pod/docs .metadata.uid
