kubectl delete pods -l job-name=crawl
kubectl patch job report -p 'spec: {suspend: false, parallelism: 3}'
