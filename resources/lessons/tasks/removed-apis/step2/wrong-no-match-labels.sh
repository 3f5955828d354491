sed -i 's,extensions/v1beta1,apps/v1,' agents.yaml
sed -i 's/^  template:/  selector: {app: agent}\n&/' agents.yaml
kubectl apply -f agents.yaml || true
