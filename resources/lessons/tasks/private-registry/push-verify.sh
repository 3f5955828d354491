. /opt/orrery/registry.sh
manifest() {
  curl -fsS -m 2 -u orrery:orrery-password localhost:5001/v2/billing/invoices/manifests/2.0 \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json'
}
pushed() {
  local others
  manifest && return
  others=$(curl -fsS -m 2 -u orrery:orrery-password localhost:5001/v2/_catalog | jq -r '.repositories // [] | join(", ")')
  found "The registry has no billing/invoices with the tag 2.0 yet.${others:+ It has $others. Compare the name and the tag.}"
}
is_invoices() {
  pushed && saying 'The registry has another image under that name. Tag invoices:2.0, and push again' \
    prints "$(cat /opt/orrery/image-id)" manifest
}
check 'The registry has billing/invoices:2.0' pushed
check 'It is the image invoices:2.0' is_invoices
guard 'The registry still demands a password' is_private
