# The kubelet runs, but its next start would find no configuration.
set -e
repair() { ssh node01 bash -e <<'EOF'
{{param.runtime.fix}}
{{param.cni.fix}}
sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' {{param.kubelet.file}}
systemctl daemon-reload
systemctl restart containerd
EOF
}
up() { ssh node01 'systemctl daemon-reload; systemctl restart kubelet'; kubectl -n {{param.ns}} rollout status deploy/render --timeout=300s; }
repair
ssh node01 'echo "maxPods: {{param.pods}}" >> /var/lib/kubelet/config.yaml; systemctl enable kubelet'
up
ssh node01 'mv /var/lib/kubelet/config.yaml /var/lib/kubelet/config.yaml.good'
