# The server also gets the queries for the rest of the parent domain.
kubectl -n kube-system get {{param.server.object}} -o yaml |
  sed 's|{{param.server.bad}}|{{param.server.good}}|' | kubectl replace -f -
kubectl -n kube-system get service kube-dns -o yaml |
  sed 's|{{param.service.bad}}|{{param.service.fixed}}|' | kubectl replace -f -

kubectl -n kube-system get configmap coredns -o json |
  jq '.data.Corefile += ("{{param.zone.name}}" | sub("^[^.]*[.]"; "")) + ":53 {\n    forward . {{param.zone.server}}\n}\n"' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns

ssh node01 "sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' /var/lib/kubelet/config.yaml"
ssh node01 systemctl restart kubelet
kubectl -n {{param.ns}} delete pods -l app=sender
