sed -i 's,batch/v1beta1,batch/v1,' agents.yaml
# kubectl creates the CronJob, and still reports an error for the DaemonSet.
kubectl apply -f agents.yaml || true
