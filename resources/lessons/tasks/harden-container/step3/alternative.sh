kubectl patch deployment status -p 'spec: {template: {spec: {volumes: [{name: srv, emptyDir: {}}], containers: [{name: status,
  volumeMounts: [{name: srv, mountPath: /srv}], securityContext: {readOnlyRootFilesystem: true}}]}}}'
