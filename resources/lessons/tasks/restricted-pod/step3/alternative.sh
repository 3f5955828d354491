kubectl -n payments patch deployment worker -p 'spec: {template: {spec: {containers: [{name: busybox, securityContext: {readOnlyRootFilesystem: true}}]}}}'
