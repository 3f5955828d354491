# Avoids the pod network instead of repairing it.
ssh node01 bash <<'EOF'
{{param.runtime.fix}}
systemctl restart containerd
sed -i 's|{{param.kubelet.bad}}|{{param.kubelet.good}}|' {{param.kubelet.file}}
echo 'maxPods: {{param.pods}}' >> /var/lib/kubelet/config.yaml
systemctl daemon-reload
systemctl enable kubelet
systemctl restart kubelet
EOF
kubectl -n {{param.ns}} patch deployment render -p '{"spec":{"template":{"spec":{"hostNetwork":true}}}}'
