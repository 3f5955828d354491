kubectl patch clusterrole helpdesk -p '
rules:
  - {apiGroups: [""], resources: [users], resourceNames: [trainee], verbs: [impersonate]}
  - {apiGroups: [""], resources: [groups], verbs: [impersonate]}'
