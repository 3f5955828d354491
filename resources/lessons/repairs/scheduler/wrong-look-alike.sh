# A pod with the scheduler's name schedules nothing.
. /opt/orrery/lesson.sh
mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
eventually not kubectl -n kube-system get pod kube-scheduler-controlplane
kubectl -n kube-system run kube-scheduler-controlplane --image=nginx --overrides='{"spec": {"nodeName": "node01"}}'
kubectl -n shop patch deployment storefront -p '{"spec": {"template": {"spec": {"nodeName": "node01"}}}}'
