set -e
. /opt/orrery/lesson.sh
helm repo add orrery https://charts.orrery.internal --force-update
helm install storefront orrery/nginx --version 1.0.0 -n shop --create-namespace --wait \
  --set fullnameOverride=storefront,replicaCount=2,resources.requests.memory=48Mi
field secret/sh.helm.release.v1.storefront.v1 .metadata.uid -n shop > /opt/orrery/first-revision
# SIGKILL leaves Helm no time to mark the revision as failed.
timeout -s KILL 5 helm upgrade storefront orrery/nginx --version 1.1.0 -n shop --wait \
  --set fullnameOverride=storefront,replicaCount=2,service.port=8080 || true
prints pending-upgrade helm -n shop history storefront
