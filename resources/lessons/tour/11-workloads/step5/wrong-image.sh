kubectl create job once --image=busybox -- hostname
kubectl create cronjob nightly --image=nginx --schedule='0 3 * * *' -- date
kubectl scale statefulset store --replicas=3
