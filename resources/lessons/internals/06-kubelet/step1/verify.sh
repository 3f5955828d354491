. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web is Ready' saying 'It waits for the kubelet. Choose Step' ready pod/web
predicted RunPodSandbox 'Read the calls on the Runtime dashboard' \
  'The sandbox and its network come first. Then each container is pulled, created and started'
