set -e
kubectl create namespace apps
kubectl create namespace billing
kubectl create clusterrole developer --verb=get,list,create,delete --resource=pods,pods/log,deployments
kubectl create clusterrolebinding developers --clusterrole=developer --user=dana
kubectl -n apps create secret generic bank --from-literal=key=practice-old-2209
printf practice-new-8135 > /root/new-key
cat > /root/billing.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: billing}
spec:
  selector:
    matchLabels: {app: billing}
  template:
    metadata:
      labels: {app: billing}
    spec:
      containers:
        - name: billing
          image: nginx
          volumeMounts: [{name: bank, mountPath: /etc/bank}]
      volumes:
        - {name: bank, secret: {secretName: bank}}
EOF
cat > /root/peek.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: peek}
spec:
  restartPolicy: Never
  containers:
    - name: peek
      image: busybox
      command: [printenv, key]
      envFrom: [{secretRef: {name: bank}}]
EOF
kubectl -n apps create -f /root/billing.yaml
kubectl -n apps rollout status deployment/billing
