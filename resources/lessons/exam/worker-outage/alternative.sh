# Replaces the broken files with fresh ones, and sets the limit with a flag.
ssh node01 bash <<'EOF'
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
rm /etc/cni/net.d/*
cp /usr/share/cni/10-ptp.conflist /etc/cni/net.d
sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' {{param.kubelet.file}}
echo 'KUBELET_EXTRA_ARGS=--max-pods={{param.pods}}' > /etc/default/kubelet
systemctl daemon-reload
systemctl enable containerd kubelet
systemctl restart containerd kubelet
EOF
