set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create deployment queue --image=nginx --replicas=0
$k create deployment billing --image=nginx --replicas=0
kubectl create clusterrolebinding incident-response --clusterrole={{param.broad}} --group=platform --group=support
kubectl create clusterrolebinding dashboards --clusterrole=view --group=support
kubectl create clusterrole desk-workloads --verb=get,list --resource=pods,deployments
kubectl create clusterrole desk-network --verb=get,list --resource=services
kubectl create clusterrole desk-settings --verb=get,list --resource=secrets
kubectl label clusterrole desk-workloads desk-network desk-settings example.com/helpdesk=true
remember clusterrole/desk-settings .rules
