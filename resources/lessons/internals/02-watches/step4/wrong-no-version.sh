grep -v resourceVersion settings.yaml | kubectl replace -f -
