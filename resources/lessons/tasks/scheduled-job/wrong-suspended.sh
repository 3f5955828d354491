kubectl create cronjob report --image=busybox --schedule='30 2 * * *' -- echo report sent
kubectl patch cronjob report -p 'spec: {suspend: true}'
