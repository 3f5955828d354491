. /opt/orrery/lesson.sh
persistent() {
  local claim
  claim=$(saying 'Files in /data would be lost with the pod' mounted_claim /data deployment/storefront -n shop) &&
    saying 'The storage for /data is not available' equals Bound "pvc/$claim" .status.phase -n shop &&
    saying 'The pod has a volume that it cannot write to' \
      not prints '"readOnly":true' field deployment/storefront .spec.template.spec -n shop
}
check 'Deployment storefront has 1 ready, up-to-date replica' rolled_out deployment/storefront 1 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'Files written to /data outlive the pod' persistent
