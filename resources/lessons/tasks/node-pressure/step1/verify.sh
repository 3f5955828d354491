. /opt/orrery/lesson.sh
room() {
  timeout 10 ssh node01 test ! -s /var/tmp/core.dump ||
    found 'A file of 35 GiB under `/var` still fills the disk of `node01`. Find it with the first command, and remove it on that node'
}
relieved() {
  room && saying 'Node `node01` still reports `DiskPressure`. Run `ssh node01 systemctl restart kubelet`, or wait five minutes' \
    equals False node/node01 '.status.conditions[?(@.type=="DiskPressure")].status'
}
check 'The disk has room' room
check 'node01 reports no DiskPressure' relieved
check 'web is ready' rolled_out deployment/web 1
