set -e
. /opt/orrery/lesson.sh
mkdir -p parcel/{base,components,overlays/{trial,stable}}
cd parcel
for entry in api:back worker:back front:edge; do
  name=${entry%:*}
  cat > base/$name.yaml <<EOF
apiVersion: apps/v1
kind: Deployment
metadata:
  name: $name
  labels: {tier: ${entry#*:}}
spec:
  selector:
    matchLabels: {app: $name}
  template:
    metadata:
      labels: {app: $name}
    spec:
      containers:
      - name: $name
        image: nginx:1.27
EOF
done
printf '%s\n' resources: '- api.yaml' '- worker.yaml' '- front.yaml' > base/kustomization.yaml
for overlay in trial stable; do
  kubectl create namespace $overlay
  printf '%s\n' "namespace: $overlay" resources: '- ../../base' > overlays/$overlay/kustomization.yaml
done
printf '%s\n' CARRIER_USER=parcel CARRIER_KEY=practice-7 > overlays/{{param.overlay.on}}/carrier.env
md5sum $PWD/base/* > /opt/orrery/base.md5
keep_originals /opt/orrery/base.md5
kubectl kustomize overlays/{{param.overlay.off}} > /opt/orrery/other.yaml
