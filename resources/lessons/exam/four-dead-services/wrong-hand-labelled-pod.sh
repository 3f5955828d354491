# Selects a label that only the present pod has.
k='kubectl -n {{param.ns}}'
$k set selector service menu app=menu
$k patch service basket --type=merge -p '{"spec": {"ports": [{"port": 80, "targetPort": "http", "protocol": "TCP"}]}}'
$k set selector service prices app=prices,data=live
$k patch configmap stock -p 'data: {LISTEN: "0.0.0.0:8080"}'
$k rollout restart deployment/stock
{{#hard}}
kubectl get services -A | grep 30480
kubectl patch service demo -p 'spec: {ports: [{port: 80, nodePort: 30481}]}'
yq '.spec.ports[0].targetPort = "http"' /root/receipts.yaml | kubectl apply -f -
{{/hard}}
$k label pod -l app=prices,data=live good=yes
$k set selector service prices good=yes
