yq -i '(select(.kind == "CronJob") | .apiVersion) = "batch/v1"' agents.yaml
yq 'select(.kind == "CronJob")' agents.yaml | kubectl create --save-config -f -
