# Installs everything, but gives the kubelet a socket that does not exist: the package is cri-dockerd, the unit cri-docker.
ssh node01 bash <<'EOF'
systemctl enable --now docker
dpkg -i /root/cri-dockerd_0.4.3_amd64.deb
printf '%s\n' 'net.ipv6.conf.all.forwarding = 1' 'fs.inotify.max_user_instances = {{param.watchers}}' > /etc/sysctl.d/runtime.conf
sysctl --system
sed -i 's|/run/crio/crio.sock|/run/cri-docker.sock|' /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml /etc/crictl.yaml
systemctl restart kubelet
EOF
