# The nodes have the same plugins, so the missing one can be copied.
scp /opt/cni/bin/{{param.plugin}} node01:/opt/cni/bin/
ssh node01 bash <<'EOF'
chmod +x /opt/cni/bin/{{param.plugin}}
# crictl has a configuration of its own, which named the socket of another runtime.
sed -i 's|/run/crio/crio.sock|/run/containerd/containerd.sock|' /etc/crictl.yaml
crictl version > /root/runtime.txt
# {{param.config.cause}}.
sed -i 's|{{param.config.bad}}|{{param.config.good}}|' {{param.config.file}}
{{#hard}}
# Host ports are the work of the plugin portmap.
jq '.plugins += [{type: "portmap", capabilities: {portMappings: true}}]' /etc/cni/net.d/10-ptp.conflist > /tmp/network
mv /tmp/network /etc/cni/net.d/10-ptp.conflist
{{/hard}}
systemctl restart containerd
EOF
{{#hard}}
# Plugins run only when a pod's sandbox is created.
kubectl -n {{param.ns}} delete pods -l app=display
{{/hard}}
kubectl -n {{param.ns}} rollout status deployment/display
