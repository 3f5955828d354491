set -e
. /opt/orrery/lesson.sh
field node/node01 .status.nodeInfo.containerRuntimeVersion | sed 's|.*//v\?||' > /opt/orrery/runtime-version
ssh node01 bash -e <<'EOF'
{{#hard}}
jq 'del(.plugins[] | select(.type == "portmap"))' /etc/cni/net.d/10-ptp.conflist > /tmp/network
mv /tmp/network /etc/cni/net.d/10-ptp.conflist
{{/hard}}
rm /opt/cni/bin/{{param.plugin}}
sed -i 's|{{param.config.good}}|{{param.config.bad}}|' {{param.config.file}}
systemctl restart containerd
sed -i 's|/run/containerd/containerd.sock|/run/crio/crio.sock|' /etc/crictl.yaml
EOF
eventually not ready node/node01
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: display}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: display}}
  template:
    metadata: {labels: {app: display}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node01}
      containers:
      - name: display
        image: nginx
        ports: [{containerPort: 80{{#hard}}, hostPort: {{param.port}}{{/hard}}}]
EOF
remember deployment/display .spec.template.spec -n {{param.ns}}
