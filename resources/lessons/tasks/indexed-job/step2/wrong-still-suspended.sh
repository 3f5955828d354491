kubectl patch job crawl -p 'spec: {suspend: true}'
kubectl patch job report -p 'spec: {parallelism: 3}'
