set -e
kubectl create cronjob fetch --image=busybox --schedule='0 3 1 1 *' --restart=Never -- sh -c 'trap "exit 1" TERM; sleep 86400 & wait'
kubectl create job stuck --from=cronjob/fetch
