. /opt/orrery/lesson.sh
pod=$(cat /opt/orrery/suspect)
endpoints=$(field endpointslices '.items[*].endpoints[*].targetRef.name' -l kubernetes.io/service-name=shop)
replaced() { [ "$(wc -w <<< "$endpoints")" = 2 ] && [[ $endpoints != *"${pod#pod/}"* ]]; }
check 'No ReplicaSet owns the suspect pod' equals '' "$pod" .metadata.ownerReferences
check 'The Service has 2 endpoints, and the suspect pod is not one of them' replaced
guard 'The suspect pod still runs' ready "$pod"
guard 'The Deployment has 2 ready replicas' rolled_out deployment/shop 2
