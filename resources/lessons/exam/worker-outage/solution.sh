ssh node01 bash <<'EOF'
# {{param.runtime.cause}}.
{{param.runtime.fix}}
systemctl restart containerd
# {{param.kubelet.cause}}.
sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' {{param.kubelet.file}}
# {{param.cni.cause}}.
{{param.cni.fix}}
{{#hard}}
# The kubelet reads its configuration only when it starts.
echo 'maxPods: {{param.pods}}' >> /var/lib/kubelet/config.yaml
{{/hard}}
systemctl daemon-reload
{{#hard}}
systemctl enable kubelet
{{/hard}}
systemctl restart kubelet
EOF
