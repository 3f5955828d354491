set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl create namespace {{param.ns}}-dev
kubectl -n {{param.ns}}-dev create deployment sandbox --image=nginx --replicas=2
total={{param.cpu.total}}
$k create quota budget --hard=requests.cpu=$((${total%m} + 100))m,limits.memory=2Gi
eventually prints memory field quota/budget .status.used -n {{param.ns}}
$k create -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata: {name: bounds}
spec:
  limits:
  - {type: Container, max: {memory: {{param.memory.max}}}}
EOF
# app NAME REPLICAS RESOURCES
app() {
  $k create deployment $1 --image=nginx --replicas=$2 --dry-run=client -o yaml | sed "s/resources: {}/resources: $3/" |
    $k create -f -
}
app timetable 2 '{requests: {cpu: 50m}, limits: {memory: 128Mi}}'
$k rollout status deployment/timetable
app grades 3 '{requests: {cpu: 500m, memory: 64Mi}, limits: {memory: 1Gi}}'
kubectl -n {{param.ns}}-dev rollout status deployment/sandbox
for object in quota/budget limitrange/bounds deployment/timetable; do remember $object .spec -n {{param.ns}}; done
