set -e
. /opt/orrery/lesson.sh
prod={{param.ns}}-prod
kubectl create namespace {{param.ns}}-dev
kubectl create namespace $prod
kubectl -n $prod create configmap release --from-literal=version=41
kubectl -n $prod create configmap features --from-literal=search=on
kubectl -n $prod create role pod-reader --verb=get,list --resource=pods
kubectl -n $prod create rolebinding pod-readers --role=pod-reader --user=contractor
kubectl -n $prod create role support --verb=get,list --resource=secrets,services
kubectl -n $prod create rolebinding support --role=support --user=on-call --user=contractor
kubectl create clusterrole inventory --verb=list --resource=secrets,configmaps
kubectl create clusterrolebinding inventory --clusterrole=inventory --user=contractor --user=auditor
eventually prints deployments field clusterrole/view .rules
kubectl get clusterrole view -o json > /opt/orrery/view.json
