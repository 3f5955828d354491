. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web is Ready' saying 'It waits for the kubelet. Choose Step' ready pod/web
