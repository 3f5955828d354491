# Little of a claim can be edited, so each volume changes to fit its claim.
kubectl patch pv permits -p 'spec: { {{param.fault.fix}} }'
# The claim's selector asks for two labels.
kubectl label pv deeds year={{param.year}}
# The reference has the UID of the earlier claim. Without the UID, it reserves the volume by name.
kubectl patch pv minutes --type=json -p '[{op: remove, path: /spec/claimRef/uid}]'
kubectl patch pv permits deeds -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
{{#hard}}
kubectl patch pv spare -p 'spec: {claimRef: {namespace: {{param.ns}}, name: ballots}}'
# A claim stays for as long as a pod uses it.
kubectl -n {{param.ns}} delete pod proofreader
{{/hard}}
