set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
# workload KIND NAME REPLICAS PROBE [SCRIPT]
workload() {
  $k create -f - <<EOF
apiVersion: apps/v1
kind: $1
metadata: {name: $2}
spec:
  replicas: $3
  selector: {matchLabels: {app: $2}}
  template:
    metadata: {labels: {app: $2}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/hostname: node01}
      containers:
      - name: server
        image: busybox
        command: [sh, -c, 'cd /tmp; hostname > index.html; ${5:-touch ready}; exec httpd -f -p 8080 -h /tmp']
        readinessProbe: {httpGet: ${4:-$ready}}
EOF
  remember $1/$2 '.spec.replicas} {.spec.template.spec.nodeSelector' -n {{param.ns}}
}
# service NAME FIELDS [PORT FIELDS]
service() {
  $k create -f - <<< "{apiVersion: v1, kind: Service, metadata: {name: $1},
    spec: {selector: {app: $1}, ports: [{port: 80, targetPort: 8080$3}], $2}}"
}
ready='{path: /ready, port: 8080}'
workload Deployment routes 1 '{{param.probe.spec}}'
workload StatefulSet tickets 2 "$ready" '[ $HOSTNAME = tickets-1 ] || touch ready'
workload Deployment maps 1
workload Deployment alerts 1
service routes 'type: ClusterIP'
service tickets 'publishNotReadyAddresses: true'
service maps 'internalTrafficPolicy: Local'
service alerts 'type: NodePort, externalTrafficPolicy: Local' ', nodePort: {{param.port}}'
{{#hard}}
workload Deployment times 2
service times 'sessionAffinity: ClientIP'
{{/hard}}
eventually $k run client --image=busybox --overrides='{"spec": {"nodeName": "controlplane"}}' -- sleep infinity
$k wait --for=condition=Ready pod/client
eventually equals Running pod/tickets-1 .status.phase -n {{param.ns}}
remember statefulset/tickets .spec.template -n {{param.ns}}
