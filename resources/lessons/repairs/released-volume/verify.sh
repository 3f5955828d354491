. /opt/orrery/lesson.sh
on_old_storage() {
  local claim volume
  claim=$(mounted_claim /usr/share/nginx/html deployment/storefront -n shop) &&
    volume=$(field "pvc/$claim" .spec.volumeName -n shop) &&
    { [ -n "$volume" ] || found "The claim $claim is not bound to any volume"; } &&
    saying "The claim $claim is bound to other storage" \
      prints '^/srv/shop/?$' field "pv/$volume" '.spec.local.path}{.spec.hostPath.path'
}
check 'Deployment storefront has 1 ready, up-to-date replica' rolled_out deployment/storefront 1 -n shop
check 'Service storefront serves the old data' serves '1042 orders' storefront 80 storefront -n shop
check 'The claim of storefront is bound to the old storage' on_old_storage
