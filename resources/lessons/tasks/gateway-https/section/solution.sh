kubectl patch httproute wiki --type=merge -p 'spec: {parentRefs: [{name: edge, sectionName: wiki}]}'
