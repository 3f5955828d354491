# Forces the claim away while its pod still uses it.
kubectl patch pv permits -p 'spec: { {{param.fault.fix}} }'
kubectl label pv deeds year={{param.year}}
kubectl patch pv minutes --type=json -p '[{op: remove, path: /spec/claimRef/uid}]'
kubectl patch pv permits deeds -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
kubectl patch pv spare -p 'spec: {claimRef: {namespace: {{param.ns}}, name: ballots}}'
kubectl -n {{param.ns}} patch pvc drafts -p 'metadata: {finalizers: null}'
