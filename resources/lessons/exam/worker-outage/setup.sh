set -e
. /opt/orrery/lesson.sh
remember node/node01 .metadata.uid
ssh node01 bash -e <<'EOF'
{{#hard}}systemctl disable --now kubelet{{/hard}}{{#standard}}systemctl stop kubelet{{/standard}}
case {{param.cni.fault}} in
  shadowed) sed 's/"ptp"/"trial-net"/' /etc/cni/net.d/10-ptp.conflist > /etc/cni/net.d/05-trial.conflist ;;
  renamed) mv /etc/cni/net.d/10-ptp.conflist /etc/cni/net.d/10-ptp.conflist.orig ;;
esac
systemctl stop containerd
case {{param.runtime.fault}} in
  plugin) sed -i '1a disabled_plugins = ["io.containerd.grpc.v1.cri"]' /etc/containerd/config.toml ;;
  syntax) sed -i 's/^\[grpc\]/[grpc/' /etc/containerd/config.toml ;;
  stopped) systemctl disable containerd ;;
esac
[ {{param.runtime.fault}} = stopped ] || systemctl start containerd || true
sed -i 's|{{param.kubelet.good}}|{{param.kubelet.bad}}|' {{param.kubelet.file}}
systemctl daemon-reload
systemctl start kubelet || true
EOF
eventually not ready node/node01
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create deployment render --image=nginx --replicas=2
remember deployment/render .spec.template.spec -n {{param.ns}}
