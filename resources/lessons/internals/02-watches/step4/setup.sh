set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
kubectl delete configmap settings --ignore-not-found
kubectl create configmap settings --from-literal=theme=light --from-literal=timeout=30
kubectl get configmap settings -o yaml | sed 's/theme: light/theme: dark/' > settings.yaml
kubectl patch configmap settings -p '{"data":{"timeout":"60"}}'
