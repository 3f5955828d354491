# The autoscaler may never add a replica.
set -e
. /opt/orrery/lesson.sh
kubectl scale deployment encoder --replicas=3
kubectl autoscale deployment encoder --min=1 --max=3 --cpu=60%
kubectl patch hpa encoder -p '{"spec":{"behavior":{"scaleUp":{"selectPolicy":"Disabled"}}}}'
eventually equals True hpa/encoder '.status.conditions[?(@.type=="ScalingActive")].status'
