set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl create namespace printing
serve() { echo "echo $1 > /tmp/index.html; exec httpd -f -p $2 -h /tmp"; }
$k create deployment billing --image=busybox --port=8080 -- sh -c "$(serve billing 8080)"
$k create deployment cache --image=busybox --replicas=2 --port=8080 -- sh -c "$(serve cache 8080)"
kubectl -n printing create deployment printer --image=busybox --port=8080 -- sh -c "$(serve printer 8080)"
kubectl -n printing expose deployment printer --port=80 --target-port=8080
$k expose deployment cache
$k create service externalname billing --external-name=billing.retired.example
$k create service clusterip labels --tcp=80:8080
$k create -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: rates}
spec:
  ports: [{name: http, port: 80}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: rates-1, labels: {kubernetes.io/service-name: {{param.slice.service}}}}
addressType: IPv4
ports: [{name: {{param.slice.name}}, port: 7000}]
endpoints: [{addresses: [192.168.64.10]}]
EOF
eventually $k run client --image=busybox -- sleep infinity
{{#hard}}
$k run scheduler --image=busybox --overrides='{"spec": {"hostname": "main", "subdomain": "control"}}' \
  -- sh -c "$(serve scheduler 8080)"
{{/hard}}
eventually kubectl run rates --image=busybox --overrides='{"spec": {"hostNetwork": true}}' -- sh -c "$(serve rates {{param.port}})"
$k rollout status deployment/cache
$k wait --for=condition=Ready pods --all
remember deployments '.items[*].spec' -n {{param.ns}}
