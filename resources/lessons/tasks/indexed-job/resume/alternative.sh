kubectl patch job report -p 'spec: {suspend: null, parallelism: 3}'
