set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
kubectl create namespace $ns
kubectl -n $ns create -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: clock}
spec:
  selector: {matchLabels: {app: clock}}
  template:
    metadata: {labels: {app: clock}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node01}
      containers: [{name: clock, image: busybox, command: [sh, -c, 'echo clock started; exec sleep infinity']}]
EOF
eventually equals 1 daemonset/clock .status.numberReady -n $ns
remember node/node01 .metadata.uid
kubectl -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token
ssh node01 bash -e <<'EOF'
systemctl stop kubelet
rm -f /etc/kubernetes/bootstrap-kubelet.conf /var/lib/kubelet/pki/kubelet-client-*
sed -i '/^staticPodPath:/d; s|clientCAFile: .*|clientCAFile: /var/lib/kubelet/pki/kubelet.crt|' /var/lib/kubelet/config.yaml
EOF
if [ {{param.credential.fault}} = expired ]; then
  cd "$(mktemp -d)"
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key \
    -subj /O=system:nodes/CN=system:node:node01 -out request
  openssl x509 -req -in request -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -days 0 -out certificate
  cat certificate key | ssh node01 'cd /var/lib/kubelet/pki && cat > kubelet-client-old.pem &&
    ln -s $PWD/kubelet-client-old.pem kubelet-client-current.pem'
  rm key request certificate
  sleep 2
fi
kubectl -n $ns run signal --image=nginx --dry-run=client -o yaml | ssh node01 'cat > /etc/kubernetes/manifests/signal.yaml'
ssh node01 systemctl start kubelet || true
eventually not ready node/node01
