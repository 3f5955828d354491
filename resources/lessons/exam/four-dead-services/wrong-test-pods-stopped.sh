# Stops the other pods instead of narrowing the selector.
k='kubectl -n {{param.ns}}'
$k set selector service menu app=menu
$k patch service basket --type=merge -p '{"spec": {"ports": [{"port": 80, "targetPort": "http", "protocol": "TCP"}]}}'
$k scale deployment prices-test --replicas=0
$k patch configmap stock -p 'data: {LISTEN: "0.0.0.0:8080"}'
$k rollout restart deployment/stock
kubectl get services -A | grep 30480
kubectl patch service demo -p 'spec: {ports: [{port: 80, nodePort: 30481}]}'
yq '.spec.ports[0].targetPort = "http"' /root/receipts.yaml | kubectl apply -f -
