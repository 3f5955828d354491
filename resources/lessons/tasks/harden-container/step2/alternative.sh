kubectl patch deployment status -p 'spec: {template: {spec: {containers: [{name: status,
  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}'
