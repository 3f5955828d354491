# nodeName bypasses the scheduler, and so the taint.
kubectl label node node02 team=data
kubectl taint node node02 team=data:NoSchedule
kubectl patch deployment reports -p 'spec: {template: {spec: {nodeName: node02, nodeSelector: {team: data}}}}'
kubectl rollout restart deployment/web
