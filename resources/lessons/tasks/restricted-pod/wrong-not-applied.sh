echo '        securityContext: {runAsUser: 10001, runAsNonRoot: true}' >> worker.yaml
