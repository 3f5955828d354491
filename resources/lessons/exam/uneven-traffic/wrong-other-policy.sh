# Changes the internal policy, which node ports do not use.
k='kubectl -n {{param.ns}}'
$k patch deployment routes -p 'spec: {template: {spec: {containers: [{name: server,
  readinessProbe: {httpGet: {path: /ready, port: 8080}}}]}}}'
$k patch service tickets -p 'spec: {publishNotReadyAddresses: false}'
$k patch service maps -p 'spec: {internalTrafficPolicy: Cluster}'
$k patch service alerts -p 'spec: {internalTrafficPolicy: Cluster}'
$k patch service times -p 'spec: {sessionAffinity: None}'
