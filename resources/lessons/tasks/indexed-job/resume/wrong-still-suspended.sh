kubectl patch job report -p 'spec: {parallelism: 3}'
