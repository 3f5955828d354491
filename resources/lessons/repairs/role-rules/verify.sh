. /opt/orrery/lesson.sh
account=system:serviceaccount:shop:storefront
can() { kubectl -n shop auth can-i "$@" deployments.apps/storefront --as=$account; }
check 'The ServiceAccount can get the Deployment' saying 'The ServiceAccount gets Forbidden when it gets the Deployment' can get
check 'The ServiceAccount can scale the Deployment' saying 'The ServiceAccount gets Forbidden when it scales the Deployment' \
  can patch --subresource=scale
check 'The ServiceAccount can do nothing else in the namespace' \
  only_rights '(get|list|watch) deployments(\.apps)?(/scale|/status)?|(patch|update) deployments\.apps/scale' $account shop
guard 'The ServiceAccount has no rights in other namespaces' only_rights '' $account default
