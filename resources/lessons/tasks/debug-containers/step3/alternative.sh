yq '.spec.containers[0].terminationMessagePolicy = "FallbackToLogsOnError"' export.yaml | kubectl replace --force -f -
