k='kubectl -n {{param.ns}}'
$k patch deployment routes -p 'spec: {template: {spec: {containers: [{name: server,
  readinessProbe: {httpGet: {path: /ready, port: 8080}}}]}}}'
# This field makes every pod an endpoint, ready or not.
$k patch service tickets -p 'spec: {publishNotReadyAddresses: false}'
# With Local, a node that has no pod of the Service drops the traffic. Each direction has its own field.
$k patch service maps -p 'spec: {internalTrafficPolicy: Cluster}'
$k patch service alerts -p 'spec: {externalTrafficPolicy: Cluster}'
{{#hard}}
$k patch service times -p 'spec: {sessionAffinity: None}'
{{/hard}}
