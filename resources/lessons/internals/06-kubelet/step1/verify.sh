. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web is Ready' saying 'It waits for the kubelet. Choose Step' ready pod/web
predicted RunPodSandbox 'The Runtime dashboard lists the calls too' \
  'The sandbox and its network come first. Then each container is pulled, created and started'
