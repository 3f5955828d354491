set -e
. /opt/orrery/lesson.sh
selector() { kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":'"$1"'}}}}'; }
# The revision that an undo returns to must work, also if the learner has skipped the last step.
selector '{"stopped":null}'
kubectl -n kube-system rollout status daemonset/kube-proxy
kubectl label node node01 proxy=on --overwrite
selector '{"proxy":"on"}'
eventually equals node01 pods '.items[*].spec.nodeName' -n kube-system -l k8s-app=kube-proxy
kubectl create deployment api --image=nginx
kubectl expose deployment api --port=80 --cluster-ip=10.96.0.82
eventually ssh node01 curl -fsS -m 1 10.96.0.82
