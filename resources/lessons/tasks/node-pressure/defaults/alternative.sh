ssh node01 'cat /var/lib/kubelet/config.yaml' | yq '.evictionHard += {"nodefs.available": "10%", "imagefs.available": "15%",
  "nodefs.inodesFree": "5%", "imagefs.inodesFree": "5%"}' > /tmp/config.yaml
scp /tmp/config.yaml node01:/var/lib/kubelet/config.yaml
ssh node01 systemctl restart kubelet
