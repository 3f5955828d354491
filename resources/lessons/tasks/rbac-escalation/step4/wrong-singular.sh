kubectl patch clusterrole helpdesk -p '
rules:
  - {apiGroups: [""], resources: [user], resourceNames: [trainee], verbs: [impersonate]}
  - {apiGroups: [""], resources: [group], resourceNames: [customers], verbs: [impersonate]}'
