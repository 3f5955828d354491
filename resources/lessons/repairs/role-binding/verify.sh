. /opt/orrery/lesson.sh
account=system:serviceaccount:shop:storefront
check 'The ServiceAccount can list pods' saying 'The ServiceAccount gets Forbidden when it lists pods' \
  kubectl auth can-i list pods -n shop --as=$account
check 'The ServiceAccount can get a pod' saying 'The ServiceAccount gets Forbidden when it gets a pod' \
  kubectl auth can-i get pods -n shop --as=$account
guard 'The ServiceAccount can do nothing else in the namespace' only_rights '(get|list) pods' $account shop
guard 'The ServiceAccount has no rights in other namespaces' only_rights '' $account default
guard 'Other ServiceAccounts have no rights' only_rights '' system:serviceaccount:shop:default shop
# The first binding may stay.
guard 'No other account has been given a role' saying 'A RoleBinding in shop names another account' \
  satisfies rolebindings 'all(.items[].subjects[]?; if .kind == "ServiceAccount" then .name == "storefront"
    and (.namespace // "shop" | IN("shop", "default")) else .name == "'$account'" end)' -n shop
