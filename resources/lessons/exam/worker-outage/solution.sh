ssh node01 bash <<'EOF'
# {{param.runtime.cause}}.
{{param.runtime.fix}}
systemctl restart containerd
# {{param.kubelet.cause}}.
sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' {{param.kubelet.file}}
# {{param.cni.cause}}.
{{param.cni.fix}}
# The kubelet reads its configuration only when it starts.
echo 'maxPods: {{param.pods}}' >> /var/lib/kubelet/config.yaml
systemctl daemon-reload
systemctl enable kubelet
systemctl restart kubelet
EOF
