kubectl patch pod heap -p 'spec: {containers: [{name: main, resources: {limits: {memory: 128Mi}}}]}' || true
