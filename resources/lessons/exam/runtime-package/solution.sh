ssh node01 bash <<'EOF'
# cri-dockerd only relays to Docker Engine, and exits if that is down. The package enables and starts its own unit.
systemctl enable --now docker
dpkg -i /root/cri-dockerd_0.4.3_amd64.deb
printf '%s\n' 'net.ipv6.conf.all.forwarding = 1' 'fs.inotify.max_user_instances = {{param.watchers}}' > /etc/sysctl.d/runtime.conf
sysctl --system
# The kubelet speaks the CRI, so it needs the socket of cri-dockerd, and not Docker's own.
# The next kubeadm upgrade rewrites config.yaml with the socket from instance-config.yaml.
sed -i 's|/run/crio/crio.sock|/run/cri-dockerd.sock|' /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml
systemctl restart kubelet
{{#hard}}
sed -i 's|/run/crio/crio.sock|/run/cri-dockerd.sock|' /etc/crictl.yaml
{{/hard}}
EOF
kubectl -n {{param.ns}} rollout status deployment/display
