# Empties the file, and uses flags, which override the configuration file.
ssh node01 bash <<'EOF'
: > {{param.file}}
thresholds='memory.available<{{param.threshold}},nodefs.available<10%,imagefs.available<15%,nodefs.inodesFree<5%'
echo "KUBELET_EXTRA_ARGS=--system-reserved=cpu=0.5,memory=512Mi --eviction-hard=$thresholds" > /etc/default/kubelet
systemctl restart kubelet
EOF
kubectl taint node node01 maintenance=disk-swap:NoSchedule-
kubectl -n {{param.ns}} delete pods --all
