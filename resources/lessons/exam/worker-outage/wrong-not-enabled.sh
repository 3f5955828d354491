# Works until the next reboot.
ssh node01 bash <<'EOF'
{{param.runtime.fix}}
systemctl restart containerd
sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' {{param.kubelet.file}}
{{param.cni.fix}}
echo 'maxPods: {{param.pods}}' >> /var/lib/kubelet/config.yaml
systemctl daemon-reload
systemctl restart kubelet
EOF
