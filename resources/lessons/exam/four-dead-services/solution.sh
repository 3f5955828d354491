k='kubectl -n {{param.ns}}'
# Without endpoints, compare the selector with the labels, and the target port with the container's ports.
$k set selector service menu app=menu
$k patch service basket --type=merge -p '{"spec": {"ports": [{"port": 80, "targetPort": "http", "protocol": "TCP"}]}}'
# The pods of prices-test have app=prices too.
$k set selector service prices app=prices,data=live
# The server listens on loopback only. It reads the variable when it starts.
$k patch configmap stock -p 'data: {LISTEN: "0.0.0.0:8080"}'
$k rollout restart deployment/stock
{{#hard}}
# Node ports are shared by all namespaces. The manifest also lacks its target port.
kubectl get services -A | grep 30480
kubectl patch service demo -p 'spec: {ports: [{port: 80, nodePort: 30481}]}'
yq '.spec.ports[0].targetPort = "http"' /root/receipts.yaml | kubectl apply -f -
{{/hard}}
