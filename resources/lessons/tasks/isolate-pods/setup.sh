set -e
. /opt/orrery/lesson.sh
kubectl create namespace backend
kubectl create namespace shop
eventually kubectl -n backend run status --image=nginx --port=80 --expose
kubectl -n backend create -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: api, labels: {run: api}}
spec:
  containers:
    - {name: api, image: nginx, ports: [{name: http, containerPort: 80}]}
    - {name: admin, image: hashicorp/http-echo, args: ["-listen=:9090", -text=admin], ports: [{containerPort: 9090}]}
EOF
kubectl -n backend expose pod api
eventually kubectl -n shop run frontend --image=nginx -l role=frontend
kubectl -n shop run batch --image=nginx -l role=batch
kubectl run frontend --image=nginx -l role=frontend
for namespace in backend shop default; do
  kubectl -n $namespace wait --for=condition=Ready pods --all --timeout=120s
done
for namespace in shop default; do remember pod/frontend .metadata.labels -n $namespace; done
