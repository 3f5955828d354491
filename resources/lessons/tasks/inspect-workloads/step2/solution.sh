# --previous reads the log of the container that ran before the current one.
kubectl logs importer --previous | grep ERROR > /root/crash.log
