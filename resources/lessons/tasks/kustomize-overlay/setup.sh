set -e
. /opt/orrery/lesson.sh
kubectl create namespace staging
mkdir -p shop/base shop/staging
kubectl create deployment web --image=nginx:1.26 --dry-run=client -o yaml > shop/base/deployment.yaml
printf 'resources:\n  - deployment.yaml\n' > shop/base/kustomization.yaml
sha256sum shop/base/* > /opt/orrery/base.sha256
keep_originals /opt/orrery/base.sha256
