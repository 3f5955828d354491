set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
kubectl create namespace $ns
kubectl label node node01 node02 disk=fast
kubectl {{param.obstacle.make}}
kubectl -n $ns create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  replicas: 2
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      nodeSelector: {disk: fast}
      containers: [{name: ledger, image: nginx}]
EOF
eventually kubectl -n $ns run console --image=nginx:1.27 --env=SITE=cellar-4 --overrides='{"spec": {"nodeName": "node01"}}'
{{#hard}}
kubectl -n $ns run meter --image=busybox --dry-run=client -o yaml --command -- sleep 864000 |
  ssh node01 'cat > /etc/kubernetes/manifests/meter.yaml'
eventually ready pod/meter-node01 -n $ns
{{/hard}}
kubectl -n $ns rollout status deployment/ledger
remember deployment/ledger .spec.template.spec -n $ns
forget_history
