mkdir network
cp kube-flannel.yaml network/
echo 'resources: [kube-flannel.yaml]' > network/kustomization.yaml
kubectl apply --server-side -k network
