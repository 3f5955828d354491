kubectl create job trail --from=cronjob/report
