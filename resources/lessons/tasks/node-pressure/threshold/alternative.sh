ssh node01 'cat >> /var/lib/kubelet/config.yaml' <<'EOF'
evictionHard:
  memory.available: "204800Ki"
EOF
ssh node01 systemctl restart kubelet
