# Everything works, but a reboot would undo the kernel parameters and leave Docker Engine stopped.
ssh node01 bash <<'EOF'
systemctl start docker
dpkg -i /root/cri-dockerd_0.4.3_amd64.deb
sysctl -w net.ipv6.conf.all.forwarding=1 fs.inotify.max_user_instances={{param.watchers}}
sed -i 's|/run/crio/crio.sock|/run/cri-dockerd.sock|' /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml /etc/crictl.yaml
systemctl restart kubelet
EOF
