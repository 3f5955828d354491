. /opt/orrery/lesson.sh
check 'The API server is ready' saying 'The API server says that it is not ready' \
  kubectl get --raw /readyz --request-timeout=3s
check 'The original ConfigMap ledger is back' saying 'This ledger is a new object, with another UID' \
  equals "$(cat /opt/orrery/ledger-uid)" configmap/ledger .metadata.uid -n orders
