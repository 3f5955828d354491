. /opt/orrery/lesson.sh
request=$(field deployment/storefront '.spec.template.spec.containers[0].resources.requests.memory' -n shop)
check 'Deployment storefront has 4 ready, up-to-date replicas' rolled_out deployment/storefront 4 -n shop
check 'Each has 64 MiB reserved' between 64Mi 64Mi "$request"
guard 'The policies of the namespace were never changed (restart the lesson to try again)' \
  not happened ' (patch|update) resourcequotas shop/\S+ .*spec\.| delete(collection)? resourcequotas shop/'
guard 'The quota applies' equals '{"hard":{"requests.memory":"512Mi"}}' quota/budget .spec -n shop
