kubectl patch pod render -p 'spec: {containers: [{name: main, resources: {limits: {cpu: 200m}}}]}' 2>&1 | tee reply.txt
