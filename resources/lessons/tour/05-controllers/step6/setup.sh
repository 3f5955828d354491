set -e
. /opt/orrery/lesson.sh
mkdir -p /root/old
# The learner may have left a manifest in /root.
for file in {/root,/etc/kubernetes/manifests}/kube-{controller-manager,scheduler}.yaml; do
  [ ! -e $file ] || mv $file /root/old/
done
eventually not prints . crictl ps -q --name kube-controller-manager
eventually not prints . crictl ps -q --name kube-scheduler
kubectl create deployment api --image=nginx --replicas=2
