kubectl create job trial --image=busybox -- sleep 86400
