. /opt/orrery/lesson.sh
config=$(kubectl get --raw /api/v1/nodes/node01/proxy/configz --request-timeout=3s 2>/dev/null)
settings() { json_conforms "The running kubelet's configuration" ".kubeletconfig | $1" "$config"; }
check 'The system has 250m and 256Mi' settings 'amount(.systemReserved.cpu; "250m"), amount(.systemReserved.memory; "256Mi")'
check 'The memory threshold is 200Mi, and those for disk space are the defaults' settings 'within("evictionHard"; .evictionHard |
  amount(."memory.available"; "200Mi"), want(."nodefs.available"; "10%"), want(."imagefs.available"; "15%"))'
