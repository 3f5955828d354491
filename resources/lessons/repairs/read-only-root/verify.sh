. /opt/orrery/lesson.sh
pod() { field deployment/storefront ".spec.template.spec$1" -n shop; }
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds with "open for orders"' serves 'open for orders' storefront 80 storefront -n shop
guard 'The root file system of each container is read-only' saying 'A container may write to its root file system' \
  not prints '^-$|false' \
  kubectl -n shop get deployment storefront \
  -o 'jsonpath={range .spec.template.spec.containers[*]}-{.securityContext.readOnlyRootFilesystem}{"\n"}{end}'
guard 'The pods have no new privileges, and no access to the node' \
  saying 'The pods have more privileges or more access to the node than before' \
  not prints '"hostPath"|"(privileged|hostPID|hostIPC|hostNetwork)":true|"add":' pod ''
