kubectl -n payments patch deployment worker -p 'spec: {template: {spec: {securityContext: {readOnlyRootFilesystem: true}}}}'
