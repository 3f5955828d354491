kubectl -n payments patch deployment worker -p 'spec: {template: {spec: {securityContext: {runAsUser: 10001, runAsNonRoot: true}}}}'
