kubectl create job once --image=busybox -- hostname
kubectl create cronjob nightly --image=busybox --schedule='3 0 * * *' -- date
kubectl scale statefulset store --replicas=3
