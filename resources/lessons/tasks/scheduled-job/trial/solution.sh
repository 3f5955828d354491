# This copies the template as it is now.
kubectl create job trial --from=cronjob/report
