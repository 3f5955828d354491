set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl create namespace core
kubectl -n core create deployment fares --image=busybox -- sh -c 'echo fares > /tmp/index.html; exec httpd -f -p 80 -h /tmp'
kubectl -n core expose deployment fares --port=80
$k create service externalname tariffs --external-name=fares.legacy.svc.cluster.local
# client NAME URL [POD FIELDS]
client() {
  $k create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec: {terminationGracePeriodSeconds: 1, ${3:+$3,}
      containers: [{name: client, image: busybox, command: [sleep, infinity], env: [{name: URL, value: "$2"}]}]}
EOF
  remember deployment/$1 '.spec.template.spec.containers[0].env' -n {{param.ns}}
}
full=fares.core.svc.cluster.local
client quote {{param.url.value}}
client search http://$full '{{param.dns.spec}}'
client booking http://tariffs
client refund http://$full "hostAliases: [{ip: 10.96.200.14, hostnames: [$full]}]"
{{#hard}}
client probe http://$full 'hostNetwork: true'
client legacy http://fares
{{/hard}}
$k rollout status deployment/refund
remember service/fares .spec -n core
remember configmap/coredns .data -n kube-system
