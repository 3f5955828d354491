sed -i 's,extensions/v1beta1,apps/v1,' agents.yaml
# apps/v1 no longer derives the selector from the template's labels.
sed -i 's/^  template:/  selector: {matchLabels: {app: agent}}\n&/' agents.yaml
kubectl apply -f agents.yaml
