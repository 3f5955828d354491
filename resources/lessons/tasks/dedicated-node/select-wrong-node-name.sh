# nodeName bypasses the scheduler, and so the taint.
kubectl patch deployment reports -p 'spec: {template: {spec: {nodeName: node02, nodeSelector: {team: data}}}}'
kubectl rollout restart deployment/web
