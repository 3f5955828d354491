sed -i 's,^      containers:,      tolerations: [{key: control-plane}]\n&,' agents.yaml
kubectl apply -f agents.yaml
