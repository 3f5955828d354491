# Labels the spare volume, which keeps no claim away.
kubectl patch pv permits -p 'spec: { {{param.fault.fix}} }'
kubectl label pv deeds year={{param.year}}
kubectl patch pv minutes --type=json -p '[{op: remove, path: /spec/claimRef/uid}]'
kubectl patch pv permits deeds -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
kubectl label pv spare claim=ballots
kubectl -n {{param.ns}} delete pod proofreader
