set -e
. /opt/orrery/lesson.sh
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
ssh node01 bash -e <<'EOF'
systemctl stop kubelet
systemctl disable --now cri-docker docker
rm /usr/lib/systemd/system/cri-docker.service
systemctl daemon-reload
sed -i -E 's|unix://[a-z/]*/cri-dockerd.sock|unix:///var/run/crio/crio.sock|' \
  /var/lib/kubelet/{config.yaml,instance-config.yaml,kubeadm-flags.env} /etc/crictl.yaml
systemctl start kubelet

cd $(mktemp -d)
mkdir -p control data/usr/bin data/lib/systemd/system
# The simulation runs its own cri-dockerd in place of a file with this content.
printf '\177ELF\002\001\001\000orrery built-in cri-dockerd v0.4.3\n' > data/usr/bin/cri-dockerd
printf '%s\n' '[Unit]' 'Description=CRI for Docker Engine' After=docker.service Requires=cri-docker.socket '' \
  '[Service]' Type=notify 'ExecStart=/usr/bin/cri-dockerd --container-runtime-endpoint fd://' Restart=always RestartSec=5 '' \
  '[Install]' WantedBy=multi-user.target > data/lib/systemd/system/cri-docker.service
printf '%s\n' '[Unit]' 'Description=Socket of cri-dockerd' PartOf=cri-docker.service '' \
  '[Socket]' ListenStream=/run/cri-dockerd.sock '' '[Install]' WantedBy=sockets.target > data/lib/systemd/system/cri-docker.socket
printf '%s\n' 'Package: cri-dockerd' 'Version: 0.4.3' 'Architecture: amd64' 'Depends: docker-ce' \
  'Description: CRI for Docker Engine' > control/control
printf '%s\n' '#!/bin/sh' 'systemctl daemon-reload' 'systemctl enable cri-docker' 'systemctl start cri-docker || true' > control/postinst
chmod +x data/usr/bin/cri-dockerd control/postinst
echo 2.0 > debian-binary
for part in control data; do tar -czf $part.tar.gz -C $part .; done
{
  echo '!<arch>'
  for member in debian-binary control.tar.gz data.tar.gz; do
    size=$(stat -c %s $member)
    printf '%-16s%-12s%-6s%-6s%-8s%-10s`\n' $member 0 0 0 100644 $size
    cat $member
    ((size % 2 == 0)) || echo
  done
} > /root/cri-dockerd_0.4.3_amd64.deb
rm -r $PWD
EOF
eventually not ready node/node01
kubectl uncordon node01
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: display}
spec:
  selector: {matchLabels: {app: display}}
  template:
    metadata: {labels: {app: display}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node01}
      containers:
      - {name: display, image: nginx}
EOF
remember deployment/display .spec.template.spec -n {{param.ns}}
