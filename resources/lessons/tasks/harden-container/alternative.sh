kubectl patch deployment status -p 'spec: {template: {spec: {hostPID: false, containers: [{name: status, securityContext: {privileged: false}}]}}}'
