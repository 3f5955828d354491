. /opt/orrery/lesson.sh
persistent() {
  local claim
  claim=$(mounted_claim /data deployment/storefront -n shop) && equals Bound "pvc/$claim" .status.phase -n shop &&
    not prints '"readOnly":true' field deployment/storefront .spec.template.spec -n shop
}
check 'Deployment storefront has 1 ready, up-to-date replica' rolled_out deployment/storefront 1 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check '/data is on a writable persistent volume' persistent
