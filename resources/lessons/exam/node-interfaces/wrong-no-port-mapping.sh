# The pod runs, but nothing maps its host port.
scp /etc/crictl.yaml node01:/etc/
scp -p /opt/cni/bin/{{param.plugin}} node01:/opt/cni/bin/
ssh node01 bash <<'EOF'
crictl version > /root/runtime.txt
sed -i 's|{{param.config.bad}}|{{param.config.good}}|' {{param.config.file}}
systemctl restart containerd
EOF
