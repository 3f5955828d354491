kubectl patch job crawl -p 'spec: {suspend: true}'
kubectl patch job report -p 'spec: {suspend: false, parallelism: 3}'
