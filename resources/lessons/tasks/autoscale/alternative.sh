kubectl apply -f - <<EOF
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: encoder}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: encoder}
  maxReplicas: 3
  targetCPUUtilizationPercentage: 60
EOF
