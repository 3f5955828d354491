# {{param.server.cause}}.
kubectl -n kube-system get {{param.server.object}} -o yaml |
  sed 's|{{param.server.bad}}|{{param.server.good}}|' | kubectl replace -f -
# {{param.service.cause}}.
kubectl -n kube-system get service kube-dns -o yaml |
  sed 's|{{param.service.bad}}|{{param.service.fixed}}|' | kubectl replace -f -

{{#hard}}
# A stub domain is a server block of its own.
kubectl -n kube-system get configmap coredns -o json |
  jq '.data.Corefile += "{{param.zone.name}}:53 {\n    forward . {{param.zone.server}}\n}\n"' | kubectl replace -f -
{{/hard}}
kubectl -n kube-system rollout restart deployment/coredns

# {{param.kubelet.cause}}.
ssh node01 "sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' /var/lib/kubelet/config.yaml"
ssh node01 systemctl restart kubelet
# A pod keeps the resolv.conf that it started with.
kubectl -n {{param.ns}} delete pods -l app=sender
