kubectl create -f - <<'EOF'
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: next-in-line}
value: 1
preemptionPolicy: Never
EOF
kubectl get deployment reports -o json | jq '.spec.template.spec.priorityClassName = "next-in-line"' |
  kubectl replace --force -f -
sleep 15
kubectl patch deployment checkout -p '{"spec": {"replicas": 0}}'
