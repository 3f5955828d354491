ssh node01 'cat >> /var/lib/kubelet/config.yaml' <<'EOF'
systemReserved: {cpu: 250m, memory: 256Mi}
evictionHard: {memory.available: 200Mi, nodefs.available: 10%, imagefs.available: 15%, nodefs.inodesFree: 5%, imagefs.inodesFree: 5%}
EOF
ssh node01 systemctl restart kubelet
