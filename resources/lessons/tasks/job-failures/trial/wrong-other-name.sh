kubectl create job test --from=cronjob/fetch
