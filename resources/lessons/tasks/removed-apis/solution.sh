# "kubectl api-resources" lists the versions that are served.
sed -i -e 's,extensions/v1beta1,apps/v1,' -e 's,batch/v1beta1,batch/v1,' /root/agents.yaml
# apps/v1 no longer derives the selector from the template's labels.
sed -i 's/^  template:/  selector: {matchLabels: {app: agent}}\n&/' /root/agents.yaml
# A DaemonSet skips a node whose taint it does not tolerate.
sed -i 's,^      containers:,      tolerations: [{key: node-role.kubernetes.io/control-plane}]\n&,' /root/agents.yaml
kubectl apply -f /root/agents.yaml
