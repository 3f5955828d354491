# Copies a good kubelet configuration, and forwards from the main server block.
scp /var/lib/kubelet/config.yaml node01:/var/lib/kubelet/config.yaml
ssh node01 systemctl restart kubelet
kubectl -n {{param.ns}} rollout restart deployment/sender
kubectl create clusterrole slice-reader --verb=list,watch --resource=endpointslices
kubectl create clusterrolebinding dns-slices --clusterrole=slice-reader --serviceaccount=kube-system:coredns
kubectl -n kube-system patch service kube-dns --type=merge -p 'spec: {selector: {k8s-app: kube-dns},
  ports: [{name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53}]}'
kubectl -n kube-system get configmap coredns -o yaml |
  sed -e /load_balance/d -e 's|prometheus :9153|forward {{param.zone.name}} {{param.zone.server}}|' |
  kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-dns
