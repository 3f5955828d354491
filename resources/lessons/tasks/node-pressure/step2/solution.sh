ssh node01 'cat >> /var/lib/kubelet/config.yaml' <<'EOF'
systemReserved: {cpu: 250m, memory: 256Mi}
evictionHard: {memory.available: 200Mi}
mergeDefaultEvictionSettings: true
EOF
ssh node01 systemctl restart kubelet
