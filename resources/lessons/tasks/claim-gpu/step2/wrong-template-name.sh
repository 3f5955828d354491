kubectl patch deployment train -p 'spec: {template: {spec: {containers: [{name: nginx, resources: {claims: [{name: one-gpu}]}}]}}}' || true
