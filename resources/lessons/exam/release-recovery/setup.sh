set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
helm repo add orrery https://charts.orrery.internal
release() { helm upgrade --install -n {{param.ns}} "$@"; }
release bulletin orrery/nginx --set podLabels.edition=spring
release bulletin orrery/nginx --set podLabels.edition=spring,replicaCount=2
release bulletin orrery/nginx --set podLabels.edition=summer,podLabels.team=desk --wait
release bulletin orrery/nginx --set podLabels.edition={{param.target.edition}},image.tag=1.72.4 --wait --timeout 2s || true
release finder orrery/httpd --set podLabels.team=search,{{param.fault.set}} --wait --timeout 2s || true
{{#hard}}
release almanac orrery/httpd --set podLabels.team=history
helm uninstall almanac -n {{param.ns}} --keep-history
{{/hard}}
remember secret/sh.helm.release.v1.finder.v1 .metadata.uid -n {{param.ns}}
helm get values bulletin -n {{param.ns}} --revision {{param.target.revision}} -o json | jq -cS . > /opt/orrery/values.json
