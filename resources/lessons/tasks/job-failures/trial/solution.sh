kubectl create job trial --from=cronjob/fetch
