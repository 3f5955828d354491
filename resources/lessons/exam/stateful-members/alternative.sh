kubectl -n {{param.ns}} expose deployment tally --name={{param.peers}} --cluster-ip=None
kubectl -n {{param.ns}} patch service {{param.peers}} -p 'spec: {publishNotReadyAddresses: true}'
kubectl -n {{param.ns}} expose deployment tally --name=tally-writer --port=80 --target-port=http \
  --selector=app=tally,apps.kubernetes.io/pod-index={{param.leader}}
kubectl -n {{param.ns}} get deployment tally -o json | jq --arg path "{{param.identity.field}}" '
  .spec.template.spec.containers[0].env = [{name: "MEMBER", valueFrom: {fieldRef: {fieldPath: $path}}}] |
  {apiVersion, kind: "StatefulSet", metadata: {name: "tally"},
    spec: (.spec | {replicas, selector, template, serviceName: "{{param.peers}}", podManagementPolicy: "Parallel"})}' |
  kubectl -n {{param.ns}} create -f -
kubectl -n {{param.ns}} delete deployment tally
kubectl -n {{param.ns}} patch statefulset tally -p 'spec: {updateStrategy: {rollingUpdate: {partition: 2}}}'
