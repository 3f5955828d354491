kubectl patch pod render --subresource=resize -p 'spec: {containers: [{name: main, resources: {limits: {cpu: 1}}}]}' 2> reply.txt || true
