kubectl create job trial --from=cj/fetch --dry-run=client -o yaml | kubectl apply -f -
