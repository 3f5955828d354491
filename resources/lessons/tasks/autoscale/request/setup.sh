set -e
. /opt/orrery/lesson.sh
kubectl create deployment encoder --image=polinux/stress --replicas=0 -- stress --cpu 1
kubectl set resources deployment encoder --limits=cpu=200m
kubectl scale deployment encoder --replicas=1
kubectl rollout status deployment/encoder
# The chart needs a few samples.
eventually prints encoder kubectl top pods
sleep 90
