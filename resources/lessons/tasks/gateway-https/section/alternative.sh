kubectl patch httproute wiki --type=merge -p 'spec: {parentRefs: [{name: edge, port: 443}]}'
