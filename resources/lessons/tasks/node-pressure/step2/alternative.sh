ssh node01 'cat >> /var/lib/kubelet/config.yaml' <<'EOF'
systemReserved:
  cpu: "0.25"
  memory: 256Mi
EOF
ssh node01 systemctl restart kubelet
