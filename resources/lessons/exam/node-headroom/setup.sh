set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
kubectl create namespace $ns
kubectl -n $ns create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: caster}
spec:
  replicas: 3
  selector: {matchLabels: {app: caster}}
  template:
    metadata: {labels: {app: caster}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node01}
      tolerations: [{key: team, value: metals}]
      containers: [{name: caster, image: nginx, resources: {requests: {cpu: 400m, memory: 512Mi}}}]
EOF
kubectl -n $ns rollout status deployment/caster
remember deployment/caster .spec.template.spec -n $ns
kubectl taint node node01 team=metals:PreferNoSchedule maintenance=disk-swap:NoSchedule
ssh node01 bash -e <<'EOF'
mkdir -p /srv/moulds $(dirname {{param.file}})
fallocate -l 6G /srv/moulds/library.db
fallocate -l 29G {{param.file}}
EOF
eventually equals '' deployment/caster .status.readyReplicas -n $ns
ssh node01 "echo 'systemReserved: {{param.reserved.bad}}' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet"
sleep 15
eventually equals True node/node01 '.status.conditions[?(@.type=="DiskPressure")].status'
