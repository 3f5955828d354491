kubectl -n payments patch deployment worker -p 'spec: {template: {spec: {securityContext: {seccompProfile: {type: RuntimeDefault}},
  containers: [{name: busybox, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}'
