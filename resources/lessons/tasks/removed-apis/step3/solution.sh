# A toleration without an effect matches every effect.
sed -i 's,^      containers:,      tolerations: [{key: node-role.kubernetes.io/control-plane}]\n&,' agents.yaml
kubectl apply -f agents.yaml
