kubectl patch deployment web -p '{"spec": {"template": {"spec": {"terminationGracePeriodSeconds": 120,
  "containers": [{"name": "web", "readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 2}}]}}}}'
