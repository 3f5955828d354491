sed 's/cpu: 100$/cpu: 0.1/' report.yaml | kubectl replace --force -f -
