kubectl patch pod render --subresource=resize -p 'spec: {containers: [{name: main, resources: {limits: {cpu: 200m}}}]}' > reply.txt || true
