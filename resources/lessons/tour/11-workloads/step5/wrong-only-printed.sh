kubectl create job once --image=busybox -- echo hostname
kubectl create cronjob nightly --image=busybox --schedule='0 3 * * *' -- date
kubectl scale statefulset store --replicas=3
