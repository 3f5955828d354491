# The fields are minute, hour, day, month and weekday.
kubectl create cronjob report --image=busybox --schedule='30 2 * * *' -- echo report sent
