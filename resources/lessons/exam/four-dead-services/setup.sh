set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create configmap stock --from-literal=LISTEN=127.0.0.1:8080
# deploy NAME LABELS [FIELDS]
deploy() {
  $k create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  selector: {matchLabels: {$2}}
  template:
    metadata: {labels: {$2}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: server
        image: busybox
        command: [sh, -c, 'echo $1 > /tmp/index.html; exec httpd -f -p \${LISTEN:-8080} -h /tmp']
        ports: [{name: http, containerPort: 8080}]
        $3
EOF
  remember deployment/$1 '.spec.replicas} {.spec.template.spec} {.spec.template.metadata.labels' -n {{param.ns}}
}
service() { echo "{apiVersion: v1, kind: Service, metadata: {name: $1}, spec: {selector: {$2}, ports: [{port: 80, $3}]$4}}"; }
deploy menu 'app: menu, release: v2'
deploy basket 'app: basket'
deploy prices 'app: prices, data: live'
deploy prices-test 'app: prices, data: sample'
deploy stock 'app: stock' 'envFrom: [{configMapRef: {name: stock}}]'
service menu '{{param.selector.spec}}' 'targetPort: 8080' | $k create -f -
service basket 'app: basket' '{{param.port.spec}}' | $k create -f -
service prices 'app: prices' 'targetPort: http' | $k create -f -
service stock 'app: stock' 'targetPort: http' | $k create -f -
{{#hard}}
deploy receipts 'app: receipts'
service demo 'app: demo' 'nodePort: 30480' ', type: NodePort' | kubectl create -f -
service receipts 'app: receipts' 'nodePort: 30480' ', type: NodePort' | yq -P '.metadata.namespace = "{{param.ns}}"' > receipts.yaml
{{/hard}}
eventually $k run client --image=busybox -- sleep infinity
$k wait --for=condition=Ready pods --all
