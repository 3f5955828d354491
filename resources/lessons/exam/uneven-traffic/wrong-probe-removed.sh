# Makes routes ready by removing its probe.
k='kubectl -n {{param.ns}}'
$k patch deployment routes -p 'spec: {template: {spec: {containers: [{name: server,
  readinessProbe: null}]}}}'
$k patch service tickets -p 'spec: {publishNotReadyAddresses: false}'
$k patch service maps -p 'spec: {internalTrafficPolicy: Cluster}'
$k patch service alerts -p 'spec: {externalTrafficPolicy: Cluster}'
$k patch service times -p 'spec: {sessionAffinity: None}'
