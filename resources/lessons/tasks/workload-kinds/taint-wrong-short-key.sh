echo '      tolerations: [{key: control-plane, effect: NoSchedule}]' >> agent.yaml
kubectl apply -f agent.yaml
