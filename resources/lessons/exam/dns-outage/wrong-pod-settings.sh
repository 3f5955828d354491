# Gives one Deployment its own resolver, and leaves the node broken.
kubectl -n kube-system get {{param.server.object}} -o yaml |
  sed 's|{{param.server.bad}}|{{param.server.good}}|' | kubectl replace -f -
kubectl -n kube-system get service kube-dns -o yaml |
  sed 's|{{param.service.bad}}|{{param.service.fixed}}|' | kubectl replace -f -
kubectl -n kube-system get configmap coredns -o json |
  jq '.data.Corefile += "{{param.zone.name}}:53 {\n    forward . {{param.zone.server}}\n}\n"' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns
kubectl -n {{param.ns}} delete pods -l app=sender
kubectl -n {{param.ns}} patch deployment sender -p 'spec: {template: {spec: {dnsPolicy: None,
  dnsConfig: {nameservers: [10.96.0.10], searches: [{{param.ns}}.svc.cluster.local]}}}}'
