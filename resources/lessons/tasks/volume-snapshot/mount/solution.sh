kubectl patch deployment notes -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: restored}}]}}}'
