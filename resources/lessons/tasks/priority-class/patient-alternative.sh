kubectl create -f - <<'EOF'
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: next-in-line}
value: 1
preemptionPolicy: Never
EOF
