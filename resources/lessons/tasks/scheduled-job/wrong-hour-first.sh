kubectl create cronjob report --image=busybox --schedule='2 3 * * *' -- echo report sent
