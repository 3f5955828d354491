kubectl patch daemonset agent -p 'spec: {template: {spec: {tolerations: [{operator: Exists}]}}}'
