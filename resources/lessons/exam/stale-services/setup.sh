set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
kubectl create namespace $ns
kubectl -n $ns create deployment timetable --image=nginx --replicas=2
kubectl -n $ns rollout status deployment/timetable
kubectl {{param.rights.make}}
kubectl -n kube-system get daemonset kube-proxy -o yaml | sed 's|{{param.start.good}}|{{param.start.bad}}|' |
  kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-proxy
old=$(crictl ps -q --name kube-controller-manager)
sed -i 's/--controllers=.*/&,-endpointslice-controller/' /etc/kubernetes/manifests/kube-controller-manager.yaml
eventually not prints "$old" crictl ps -q
kubectl -n $ns create service nodeport timetable --tcp=80:80 --node-port=30620
sleep 20
eventually ready pod/kube-controller-manager-controlplane -n kube-system
remember service/timetable .spec -n $ns
remember deployment/timetable .spec.template.spec -n $ns
