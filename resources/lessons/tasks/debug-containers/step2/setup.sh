set -e
. /opt/orrery/lesson.sh
kubectl run import --image=busybox -l app=import --restart=Never --env=SOURCE=/mnt/feed --command -- \
  sh -c 'echo "cannot open $SOURCE" > /dev/termination-log; exit 1'
eventually equals Failed pod/import .status.phase
