kubectl patch job report -p 'spec: {suspend: false, parallelism: 3}'
