set -e
. /opt/orrery/lesson.sh
eventually kubectl exec deploy/notes -- sh -c 'echo corrupted > /data/notes'
