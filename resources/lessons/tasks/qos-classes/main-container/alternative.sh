kubectl patch deployment ledger -p 'spec: {template: {spec: {containers: [{name: ledger, resources: {requests: null}}]}}}'
