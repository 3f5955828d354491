# The schedule means 00:03, and a Deployment would run the command again and again.
kubectl create deployment once --image=busybox -- hostname
kubectl create cronjob nightly --image=busybox --schedule='3 0 * * *' -- date
kubectl scale statefulset store --replicas=3
