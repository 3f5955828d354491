set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl apply -f ingress-nginx.yaml
rm ingress-nginx.yaml
for name in catalog pages{{#hard}} pages-next{{/hard}}; do
  $k create configmap $name --from-literal=default.conf="server { listen 80; return 200 \"$name \$request_uri\\n\"; }"
  eventually $k run $name --image=nginx --override-type=strategic --overrides='{"spec": {
    "volumes": [{"name": "config", "configMap": {"name": "'$name'"}}],
    "containers": [{"name": "'$name'", "volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}]}}'
  $k expose pod $name --port=80
done
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
