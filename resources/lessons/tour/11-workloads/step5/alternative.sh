kubectl create job once --image=busybox -- sh -c 'echo hostname: $(hostname)'
kubectl create cronjob nightly --image=busybox --schedule='0 3 ? * SUN-SAT' -- /bin/date
kubectl scale statefulset store --replicas=3
