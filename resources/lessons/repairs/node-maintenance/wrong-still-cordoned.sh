# Only this Deployment can use the node.
ssh node01 systemctl enable --now containerd
kubectl -n shop patch deployment storefront \
  -p '{"spec": {"template": {"spec": {"tolerations": [{"operator": "Exists"}]}}}}'
