set -e
. /opt/orrery/lesson.sh
helm repo add orrery https://charts.orrery.internal
helm install portal orrery/nginx --version 1.0.0 -n {{param.ns}} --create-namespace --wait \
  --set replicaCount=2,podLabels.team=web,resources.requests.cpu=20m
helm install preview orrery/httpd -n staging --create-namespace
helm install preview orrery/httpd -n trials --create-namespace --set image.tag=9.9 --wait --timeout 5s || true
kubectl create namespace {{param.target}}
mkdir -p docs/base
echo 'resources: [chart.yaml]' > docs/base/kustomization.yaml
