# The container has another image than that of the Deployment.
set -e
k='kubectl -n {{param.ns}}'
$k get deploy tally -o json > d.json; $k delete deploy tally
make() { jq --arg f "{{param.identity.field}}" '{apiVersion:"v1",kind:"List",items:[{apiVersion:"apps/v1",kind:"StatefulSet",metadata:{name:"tally"},spec:{replicas:3,serviceName:"{{param.peers}}",podManagementPolicy:"Parallel",updateStrategy:{rollingUpdate:{partition:2}},selector:.spec.selector,template:(.spec.template | .spec.containers[0].env=[{name:"MEMBER",valueFrom:{fieldRef:{fieldPath:$f}}}])}},{apiVersion:"v1",kind:"Service",metadata:{name:"{{param.peers}}"},spec:{clusterIP:"None",publishNotReadyAddresses:true,selector:{app:"tally"},ports:[{port:8000}]}},{apiVersion:"v1",kind:"Service",metadata:{name:"tally-writer"},spec:{selector:{"statefulset.kubernetes.io/pod-name":"tally-{{param.leader}}"},ports:[{port:80,targetPort:8000}]}}]} | '"$1" d.json | $k create -f -; $k wait --for=jsonpath='{.status.readyReplicas}'=3 sts/tally --timeout=100s; }
make '.items[0].spec.template.spec.containers[0].image="busybox:1.36"'
