set -e
. /opt/orrery/assemble.sh
ssh node01 systemctl enable --now containerd
