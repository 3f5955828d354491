. /opt/orrery/lesson.sh
# Read from a pod, since a request can also come from a limit.
request=$(field "pod/$(pods_of storefront -n shop | head -1)" '.spec.containers[0].resources.requests.memory' -n shop)
check 'Deployment storefront has 4 ready, up-to-date replicas' rolled_out deployment/storefront 4 -n shop
check 'Each replica has 64 MiB of memory reserved' saying 'The memory request of each is \(words)' between 64Mi 64Mi "$request"
guard 'The policies of the namespace were never changed (restart the lesson to try again)' \
  saying 'A policy of the namespace was added, changed or deleted' \
  not happened ' (patch|update) resourcequotas shop/\S+ .*spec\.| delete(collection)? resourcequotas shop/| create limitranges shop/'
guard 'The policies of the namespace still apply' saying 'The ResourceQuota budget is not as it was' \
  equals '{"hard":{"requests.memory":"512Mi"}}' quota/budget .spec -n shop
