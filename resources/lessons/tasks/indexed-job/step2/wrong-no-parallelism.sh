kubectl patch job crawl -p 'spec: {parallelism: 0}'
