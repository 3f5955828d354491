kubectl patch pod heap --subresource=resize -p 'spec: {containers: [{name: main, resources: {limits: {memory: 128M}}}]}'
